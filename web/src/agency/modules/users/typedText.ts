// Usernames and scopes as people type them, also with a Chinese input method.

export const cleanUsername = (typed: string): string => typed.normalize('NFKC').trim()

// `North/Beijing/` becomes `/north/beijing`.
export function cleanScope(typed: string): string {
  const levels = typed.normalize('NFKC').toLowerCase().split(/[/、]/).map((level) => level.trim())
  return `/${levels.filter(Boolean).join('/')}`
}

export const isScope = (scope: string): boolean => /^(\/|(\/[a-z0-9-]{1,32}){1,4})$/.test(scope)
