import { computed } from 'vue'
import { createGlobalState, useColorMode } from '@vueuse/core'

// Light or dark. The choice is remembered in the browser; `auto` follows the system.
export const useTheme = createGlobalState(() => {
  const { store, state } = useColorMode({ storageKey: 'chepiao.theme' })
  return { choice: store, isDark: computed(() => state.value === 'dark') }
})
