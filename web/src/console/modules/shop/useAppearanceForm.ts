import { computed, ref, shallowRef, watch, type ComputedRef, type Ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { ApiError } from '@/api/problem'
import { toast } from '@/console/composables/toast'
import { useForm } from '@/console/composables/useForm'
import type { Shop } from '@/features/shop/api'
import { hasCode } from '../catalog/refusals'
import { useWorkingDraft } from '../catalog/workingDraft'
import { settingsApi } from '../settings/api'
import { shopAdminApi, type AppearanceChange } from './api'
import { encodeIcons, encodeLogo, loadImage, LogoError } from './logoImages'

interface AppearanceForm {
  form: ReturnType<typeof useForm<{ name: string; color: string }>>
  // A new logo, null to remove the stored one, or undefined to keep it.
  newLogo: Ref<HTMLImageElement | null | undefined>
  // `#rrggbb`, null for the default, or undefined while the text is no colour.
  color: ComputedRef<string | null | undefined>
  isChanged: ComputedRef<boolean>
  wasOutdated: Ref<boolean>
  discard: () => void
}

function parseColor(typed: string): string | null | undefined {
  const digits = typed.normalize('NFKC').trim().toLowerCase().replace(/^#/, '')
  if (!digits) return null
  if (!/^([\da-f]{3}){1,2}$/.test(digits)) return undefined
  return `#${digits.length === 3 ? digits.replace(/./g, '$&$&') : digits}`
}

// The name is a setting of the catalog; colour and images are saved together by a second request.
export function useAppearanceForm(stored: () => Shop, reload: () => Promise<void>): AppearanceForm {
  const { t } = useI18n()
  const draft = useWorkingDraft()
  const valuesOf = ({ name, appearance }: Shop): { name: string; color: string } => ({ name, color: appearance.color ?? '' })
  const newLogo = shallowRef<HTMLImageElement | null>()
  const wasOutdated = ref(false)

  const form = useForm(valuesOf(stored()), {
    validate: (values) => ({
      name: !values.name.trim() && t('c.shop.appearance.nameRequired'),
      color: parseColor(values.color) === undefined && t('c.shop.appearance.colorInvalid'),
    }),
    submit: save,
  })
  const color = computed((): string | null | undefined => parseColor(form.values.color))
  const isRenamed = computed((): boolean => form.values.name !== stored().name)
  const looksDifferent = computed((): boolean => color.value !== stored().appearance.color || newLogo.value !== undefined)

  // The icons have the colour as their ground, so they are drawn again when it changes.
  async function images(): Promise<AppearanceChange['images']> {
    if (newLogo.value === null) return null
    const storedLogo = stored().appearance.images.logo
    const source = newLogo.value ?? (storedLogo && (await loadImage(storedLogo.url)))
    if (!source) return undefined
    const ground = color.value ?? (await shopAdminApi.palette(undefined)).color
    return { ...(newLogo.value && { logo: encodeLogo(source) }), ...encodeIcons(source, ground) }
  }

  // False if someone else has renamed the operator meanwhile.
  async function rename(): Promise<boolean> {
    const { etag, settings } = await settingsApi.get()
    if (settings.find(({ name }) => name === 'name')?.value !== stored().name) return false
    await settingsApi.change(etag, { values: { name: form.values.name } })
    await draft.noteNewVersion()
    return true
  }

  async function save(): Promise<void> {
    try {
      wasOutdated.value = isRenamed.value && !(await rename())
      if (!wasOutdated.value && looksDifferent.value) await shopAdminApi.changeAppearance(stored().appearance.etag, { color: color.value, images: await images() })
    } catch (error) {
      if (error instanceof LogoError) {
        const text = t(`c.shop.appearance.logoError.${error.reason}`)
        throw new ApiError({ code: 'invalid_field', status: 0, text: { zh: text, en: text }, field: undefined })
      }
      if (!hasCode(error, 'precondition_failed')) throw error
      wasOutdated.value = true
    } finally {
      await reload()
    }
    if (wasOutdated.value) return
    discard()
    toast(t('c.shop.appearance.saved'))
  }

  function discard(): void {
    form.reset(valuesOf(stored()))
    newLogo.value = undefined
    wasOutdated.value = false
  }

  // Takes over what others have changed, and keeps what was typed.
  watch(stored, (now, before) => {
    for (const field of ['name', 'color'] as const) if (form.values[field] === valuesOf(before)[field]) form.values[field] = valuesOf(now)[field]
  })

  return { form, newLogo, color, isChanged: computed(() => isRenamed.value || looksDifferent.value), wasOutdated, discard }
}
