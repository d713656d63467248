// Light or dark mode, shared by all entries. The choice is stored in the browser; `auto` follows the system.
import { computed, effectScope, ref, watchEffect, type ComputedRef, type Ref } from 'vue'

export const themeChoices = ['auto', 'light', 'dark'] as const
export type ThemeChoice = (typeof themeChoices)[number]

export interface Theme {
  choice: Ref<ThemeChoice>
  isDark: ComputedRef<boolean>
}

const storageKey = 'chepiao.theme'
let theme: Theme | undefined

// The first call puts the class `light` or `dark` on the document and keeps it current.
export function useTheme(): Theme {
  // The scope is detached, so that the theme outlives the component that asked first.
  if (!theme) effectScope(true).run(() => (theme = createTheme()))
  return theme as Theme
}

function createTheme(): Theme {
  const system = globalThis.matchMedia?.('(prefers-color-scheme: dark)')
  const systemIsDark = ref(system?.matches ?? false)
  system?.addEventListener('change', ({ matches }) => (systemIsDark.value = matches))

  const stored = ref(readChoice())
  addEventListener('storage', ({ key }) => key === storageKey && (stored.value = readChoice()))
  const choice = computed({
    get: () => stored.value,
    set(next: ThemeChoice) {
      stored.value = next
      writeChoice(next)
    },
  })

  const isDark = computed(() => choice.value === 'dark' || (choice.value === 'auto' && systemIsDark.value))
  watchEffect(() => {
    document.documentElement.classList.toggle('dark', isDark.value)
    document.documentElement.classList.toggle('light', !isDark.value)
  })
  return { choice, isDark }
}

function readChoice(): ThemeChoice {
  try {
    return themeChoices.find((each) => each === localStorage.getItem(storageKey)) ?? 'auto'
  } catch {
    return 'auto'
  }
}

function writeChoice(choice: ThemeChoice): void {
  try {
    localStorage.setItem(storageKey, choice)
  } catch {
    // Storage may be blocked; the choice then lasts as long as the page.
  }
}
