import { useI18n } from 'vue-i18n'
import { normalKey } from './resultShape'
import zh from './zh'

const known = new Set(Object.keys(zh.fields))

// The label of a key in parameters or a result. A key that we do not know is shown as it is.
export function useFieldLabel(): (key: string) => string {
  const { t } = useI18n()
  return (key) => (known.has(normalKey(key)) ? t(`a.tasks.fields.${normalKey(key)}`) : key)
}
