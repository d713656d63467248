import { nameOf } from '@/i18n/serverTexts'

// The name of a place class in the chosen language.
export function useClassName() {
  return nameOf
}
