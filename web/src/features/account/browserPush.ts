// A browser that is to be told even when no page is open (RFC 8030): what the service needs to know of it.

export const canPush = () => 'serviceWorker' in navigator && 'PushManager' in window

const bytesOf = (base64url: string) =>
  Uint8Array.from(atob(base64url.replaceAll('-', '+').replaceAll('_', '/')), (letter) => letter.charCodeAt(0))

// Asks the person whether they want it. Throws when they do not, or when the browser cannot.
export async function subscribedBrowser(key: string): Promise<Record<string, string>> {
  await navigator.serviceWorker.register('/shop-worker.js')
  const registration = await navigator.serviceWorker.ready
  const told = await registration.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: bytesOf(key) })
  const { endpoint, keys } = told.toJSON()
  return { endpoint: endpoint!, p256dh: keys!.p256dh!, auth: keys!.auth! }
}
