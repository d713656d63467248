// Texts about products.
import { i18n, locale } from '@/i18n'

export const productText = (key: string, values: Record<string, unknown> = {}): string => i18n.global.t(`product.${key}`, values)

export const nameOf = ({ name, name_en }: { name: string; name_en: string }): string => (locale.value === 'en' && name_en) || name || name_en

export const descriptionOf = ({ description, description_en }: { description: string; description_en: string }): string =>
  nameOf({ name: description, name_en: description_en })

export const countedName = (name: string, count: number): string => (count > 1 ? `${count} × ${name}` : name)
