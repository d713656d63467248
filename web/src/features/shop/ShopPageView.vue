<script setup lang="ts">
// The terms, the privacy notice or a help page.
import { computed, onUnmounted, watch, watchEffect } from 'vue'
import { useLoad } from '@/composables/useLoad'
import { formatTag, language } from '@/i18n'
import { languageTag } from '@/i18n/languages'
import { useSettingsStore } from '@/stores/settings'
import UiLoading from '@/ui/UiLoading.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import NotFoundView from '@/views/NotFoundView.vue'
import { shopApi } from './api'
import MarkdownText from './MarkdownText.vue'
import { isLegal, readableText } from './pages'
import { useShopStore } from './store'

const props = defineProps<{ slug: string }>()

const store = useShopStore()
const settings = useSettingsStore()
const { data, problem, load } = useLoad((signal) => shopApi.page(props.slug, signal, language.value))
const page = computed(() => (data.value?.slug === props.slug ? data.value : undefined))
const title = computed(() => page.value && readableText(page.value.title))
const body = computed(() => page.value && readableText(page.value.text, page.value.translation))

const dateText = (instant: string): string =>
  new Date(instant).toLocaleDateString(formatTag.value, { dateStyle: 'long', timeZone: settings.settings?.zone })

watch([() => props.slug, language], () => load(), { immediate: true })
watchEffect(() => (store.pageTitle = title.value?.text))
onUnmounted(() => (store.pageTitle = undefined))
</script>

<template>
  <NotFoundView v-if="problem?.code === 'not_found'" />
  <div v-else class="mx-auto max-w-3xl space-y-3">
    <RouterLink v-if="!isLegal(slug)" to="/help" class="inline-flex min-h-8 items-center text-rail underline underline-offset-4 print:hidden">{{ $t('help.all') }}</RouterLink>
    <template v-if="page && title && body">
      <UiNotice v-if="body.language !== language">{{ $t('help.otherLanguage') }}</UiNotice>
      <article class="card p-5 sm:p-8">
        <h1 :lang="languageTag(title.language)" class="text-2xl font-semibold wrap-anywhere sm:text-3xl">{{ title.text }}</h1>
        <p class="mt-1 mb-5 text-sm text-muted">{{ $t('help.updated', { date: dateText(page.updated_at) }) }}</p>
        <MarkdownText :lang="languageTag(body.language)" :text="body.text" />
      </article>
    </template>
    <template v-else-if="problem">
      <h1 class="text-2xl font-semibold">{{ $t(isLegal(slug) ? `help.${slug}` : 'help.heading') }}</h1>
      <UiProblem :problem="problem" :retry="load" />
    </template>
    <UiLoading v-else :label="$t('help.loading')" :rows="2" />
  </div>
</template>
