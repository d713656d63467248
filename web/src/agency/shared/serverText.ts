import { locale } from '@/i18n'

// The member `NAME_zh` or `NAME_en` of an API object, by the chosen language.
export function serverText<Name extends string, Text>(from: Record<`${NoInfer<Name>}_${'zh' | 'en'}`, Text>, name: Name): Text {
  return from[`${name}_${locale.value === 'zh' ? 'zh' : 'en'}`]
}
