// Gives the specs jsdom's storage. Node 25 and later have globals of these names, which Vitest leaves in place.
declare const jsdom: { window: Window & typeof globalThis }

for (const name of ['Storage', 'localStorage', 'sessionStorage'] as const) {
  Object.defineProperty(globalThis, name, { value: jsdom.window[name], configurable: true, writable: true })
}

export {}
