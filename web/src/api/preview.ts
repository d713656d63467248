// The token of a preview link, which lets this browser pay with test money.
const name = 'chepiao.preview'

export const previewToken = (): string | undefined => localStorage.getItem(name) ?? undefined

// It is in the fragment, which browsers do not send.
export function keepPreviewToken(): void {
  const token = /^#preview=(\w{1,128})$/.exec(location.hash)?.[1]
  if (!token) return
  localStorage.setItem(name, token)
  history.replaceState(history.state, '', location.pathname + location.search)
}
