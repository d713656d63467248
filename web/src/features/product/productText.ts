// Texts about products.
import { i18n } from '@/i18n'
import { nameOf } from '@/i18n/serverTexts'

export const productText = (key: string, values: Record<string, unknown> = {}): string => i18n.global.t(`product.${key}`, values)

export { nameOf }

export const descriptionOf = ({ description, description_en }: { description: string; description_en: string }): string =>
  nameOf({ name: description, name_en: description_en })

// The server may add kinds.
export const discountName = (kind: string): string => productText(i18n.global.te(`product.discounts.${kind}`) ? `discounts.${kind}` : 'discount')

export const countedName = (name: string, count: number): string => (count > 1 ? `${count} × ${name}` : name)
