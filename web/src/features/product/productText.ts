// Texts about products. Their messages come with this module, so the search page does not load them.
import { i18n, locale } from '@/i18n'
import { en, zh } from '@/i18n/productMessages'

i18n.global.mergeLocaleMessage('zh', { product: zh })
i18n.global.mergeLocaleMessage('en', { product: en })

// `values.count` selects the plural form.
export const productText = (key: string, values: Record<string, unknown> = {}): string => i18n.global.t(`product.${key}`, values, Number(values['count'] ?? 1))

export const nameOf = ({ name, name_en }: { name: string; name_en: string }): string => (locale.value === 'en' && name_en) || name || name_en

export const descriptionOf = ({ description, description_en }: { description: string; description_en: string }): string =>
  nameOf({ name: description, name_en: description_en })

export const countedName = (name: string, count: number): string => (count > 1 ? `${count} × ${name}` : name)
