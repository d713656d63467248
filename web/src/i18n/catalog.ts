// A catalog of texts, as in locales/<language>/shop.json. Texts are plain, with {name} placeholders.
// A key may have variants: one for operators in China (_china), or by transport mode (_rail, _bus, _ferry) and then by the plural category of {count}.
export interface Catalog {
  [name: string]: string | Catalog
}

// A catalog by dotted keys.
export type Texts = Map<string, string>
export type Values = Record<string, unknown>

export function flatten(catalog: Catalog, prefix = '', texts: Texts = new Map()): Texts {
  for (const [name, entry] of Object.entries(catalog)) {
    if (typeof entry === 'string') texts.set(prefix + name, entry)
    else flatten(entry, `${prefix}${name}.`, texts)
  }
  return texts
}

export const baseKey = (key: string): string => (key.includes('_') ? key.replace(/_(zero|one|two|few|many|other)$/, '').replace(/_(rail|bus|ferry|china)$/, '') : key)

// The mode that all share. Undefined, which selects the neutral texts, if they differ.
export const commonMode = <Mode>(modes: readonly Mode[]): Mode | undefined => (new Set(modes).size === 1 ? modes[0] : undefined)

const pluralRules: Record<string, Intl.PluralRules> = {}

function variant(texts: Texts, language: string, key: string, count: unknown): string | undefined {
  const other = texts.get(`${key}_other`)
  if (other === undefined) return texts.get(key)
  return texts.get(`${key}_${(pluralRules[language] ??= new Intl.PluralRules(language)).select(Number(count))}`) ?? other
}

// `values.inChina`, `values.mode` and `values.count` select the variant.
export function render(texts: Texts, language: string, key: string, values: Values): string | undefined {
  const chinese = values['inChina'] ? texts.get(`${key}_china`) : undefined
  const text = chinese ?? variant(texts, language, `${key}_${String(values['mode'])}`, values['count']) ?? variant(texts, language, key, values['count'])
  return text?.replace(/\{(\w+)\}/g, (_, name: string) => {
    const value = values[name] ?? ''
    return typeof value === 'number' && !Number.isInteger(value) ? value.toLocaleString(language) : String(value)
  })
}
