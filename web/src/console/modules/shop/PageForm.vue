<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { confirmAction } from '@/console/composables/confirm'
import { toast } from '@/console/composables/toast'
import { useForm } from '@/console/composables/useForm'
import FormField from '@/console/ui/FormField.vue'
import type { ShopPage } from '@/features/shop/api'
import { isLegal, legalSlugs, pathOf } from '@/features/shop/pages'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { hasCode } from '../catalog/refusals'
import { useLeaveWarning } from '../pricing/useLeaveWarning'
import { shopAdminApi } from './api'
import PageLanguage from './PageLanguage.vue'

type Values = Record<'slug' | 'order' | 'zhTitle' | 'zhText' | 'enTitle' | 'enText', string>

const props = defineProps<{ slug?: string; stored?: ShopPage; reload: () => Promise<void> }>()

const textBytesMax = 100_000
const { t, locale } = useI18n()
const router = useRouter()
const access = useAccessStore()
const languages = locale.value === 'zh' ? (['zh', 'en'] as const) : (['en', 'zh'] as const)
const isHelp = !props.slug || !isLegal(props.slug)
const wasOutdated = ref(false)
const takenSlugs = ref<string[]>([...legalSlugs])
let isDone = false

const defaultTitle = (language: 'zh' | 'en'): string => (isHelp ? '' : t(`help.${props.slug}`, {}, { locale: language }))
const storedValues = computed((): Values => ({
  slug: props.slug ?? '',
  order: String(props.stored?.order ?? 0),
  zhTitle: props.stored?.title.zh || defaultTitle('zh'),
  zhText: props.stored?.text.zh ?? '',
  enTitle: props.stored?.title.en || defaultTitle('en'),
  enText: props.stored?.text.en ?? '',
}))
const slugOf = (typed: string): string => typed.normalize('NFKC').trim().toLowerCase().replace(/\s+/g, '-')

function validate(values: Values): Partial<Record<keyof Values, string | false>> {
  const errors: Partial<Record<keyof Values, string | false>> = {}
  const slug = slugOf(values.slug)
  if (!props.slug) errors.slug = takenSlugs.value.includes(slug) ? t('c.shop.pages.slugTaken') : !/^[a-z\d-]{1,64}$/.test(slug) && t('c.shop.pages.slugInvalid')
  errors.order = !/^\d{1,4}$/.test(values.order.normalize('NFKC').trim()) && t('c.pricing.form.wholeNumber', { min: 0, max: 9999 })
  for (const language of languages) {
    const text = values[`${language}Text`].trim()
    errors[`${language}Title`] = text !== '' && !values[`${language}Title`].trim() && t('c.shop.pages.titleRequired')
    errors[`${language}Text`] = new Blob([text]).size > textBytesMax && t('c.shop.pages.textTooLong')
  }
  if (!values.zhText.trim() && !values.enText.trim()) errors[`${languages[0]}Text`] = t('c.shop.pages.textRequired')
  return errors
}

async function finish(message: string): Promise<void> {
  isDone = true
  toast(message)
  await router.push('/shop/pages')
}

async function save({ slug, order, zhTitle, zhText, enTitle, enText }: Values): Promise<void> {
  // A title without a text would lead readers to the other language.
  const title = { zh: zhText.trim() && zhTitle, en: enText.trim() && enTitle }
  try {
    await shopAdminApi.putPage(slugOf(slug), props.stored?.etag, { title, text: { zh: zhText, en: enText }, order: Number(order.normalize('NFKC')) })
  } catch (error) {
    if (!hasCode(error, 'precondition_failed') && !hasCode(error, 'precondition_required')) throw error
    if (props.slug) {
      wasOutdated.value = true
      return props.reload()
    }
    takenSlugs.value.push(slugOf(slug))
    throw error
  }
  await finish(t('c.shop.pages.saved'))
}

async function remove({ slug, etag }: ShopPage): Promise<void> {
  const text = t('c.shop.pages.deleteText', { path: pathOf(slug) })
  const confirmation = { heading: t('c.shop.pages.delete'), text, action: t('c.ui.delete'), danger: true }
  if (await confirmAction({ ...confirmation, run: () => shopAdminApi.deletePage(slug, etag) })) await finish(t('c.shop.pages.deleted'))
}

function loadStored(): void {
  form.reset(storedValues.value)
  wasOutdated.value = false
}

const form = useForm(storedValues.value, { validate, submit: save })
useLeaveWarning(() => !isDone && JSON.stringify(form.values) !== JSON.stringify(storedValues.value))
</script>

<template>
  <form class="space-y-4" novalidate @submit.prevent="form.submit">
    <div v-if="isHelp" class="card grid gap-4 p-4 sm:grid-cols-2">
      <FormField
        v-model="form.values.slug"
        :label="t('c.shop.pages.slug')"
        :hint="`/help/${slugOf(form.values.slug) || '…'}`"
        :error="form.errors.slug"
        :disabled="Boolean(slug)"
        maxlength="64"
        autocapitalize="off"
      />
      <FormField v-model="form.values.order" :label="t('c.shop.pages.order')" :hint="t('c.shop.pages.orderHint')" :error="form.errors.order" inputmode="numeric" />
    </div>
    <PageLanguage
      v-for="language in languages"
      :key="language"
      v-model:title="form.values[`${language}Title`]"
      v-model:text="form.values[`${language}Text`]"
      :language="language"
      :title-error="form.errors[`${language}Title`]"
      :text-error="form.errors[`${language}Text`]"
    />
    <UiNotice v-if="wasOutdated" tone="danger">
      <div class="flex flex-wrap items-center justify-between gap-3">
        {{ t('c.shop.pages.outdated') }}
        <UiButton @click="loadStored">{{ t('c.shop.pages.loadTheirs') }}</UiButton>
      </div>
    </UiNotice>
    <UiProblem v-if="form.problem?.code !== 'precondition_required'" :problem="form.problem" />
    <div class="flex flex-wrap justify-end gap-2">
      <UiButton v-if="stored && access.may('deleteShopPage')" variant="danger" class="me-auto" @click="remove(stored)">{{ t('c.shop.pages.delete') }}</UiButton>
      <UiButton type="submit" variant="primary" :pending="form.pending">{{ t('c.shop.publish') }}</UiButton>
    </div>
  </form>
</template>
