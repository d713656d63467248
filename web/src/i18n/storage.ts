// localStorage, which may be forbidden or full. A value then lasts as long as the page.
export function readStored(key: string): string | undefined {
  try {
    return localStorage.getItem(key) ?? undefined
  } catch {
    return undefined
  }
}

export function readStoredJson(key: string): unknown {
  try {
    // A missing value must not throw: an error while the modules load makes Chrome parse the whole bundle again.
    return JSON.parse(readStored(key) ?? 'null') ?? undefined
  } catch {
    return undefined
  }
}

export function writeStored(key: string, value: string): void {
  try {
    localStorage.setItem(key, value)
  } catch {
    // See above.
  }
}
