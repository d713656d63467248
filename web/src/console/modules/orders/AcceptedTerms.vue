<script setup lang="ts">
// The version of the terms that an order accepted, as a button that opens its text.
import { computed, ref } from 'vue'
import { useLoad } from '@/composables/useLoad'
import { shopApi } from '@/features/shop/api'
import MarkdownText from '@/features/shop/MarkdownText.vue'
import { languageOf } from '@/features/shop/pages'
import { locale } from '@/i18n'
import { languageTag } from '@/i18n/languages'
import UiDialog from '@/ui/UiDialog.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useFormat } from '../../composables/useFormat'

const { version } = defineProps<{ version: number }>()

const format = useFormat()
const isOpen = ref(false)
const { data: terms, problem, load } = useLoad((signal) => shopApi.terms(version, signal))
const language = computed(() => (terms.value ? languageOf(terms.value.text) : locale.value))

function open(): void {
  isOpen.value = true
  void load()
}
</script>

<template>
  <button type="button" class="link text-start" @click="open">{{ $t('c.orders.timeline.acceptedTerms', { version }) }}</button>
  <UiDialog v-if="isOpen" :heading="terms?.title[language] ?? $t('help.terms')" @close="isOpen = false">
    <UiProblem v-if="problem" :problem="problem" :retry="load" />
    <UiLoading v-else-if="!terms" :label="$t('common.loading')" :rows="2" />
    <template v-else>
      <p class="mb-3 text-sm text-muted">{{ $t('c.orders.timeline.termsPublished', { version, time: format.dateTime(terms.published_at) }) }}</p>
      <MarkdownText :lang="languageTag(language)" :text="terms.text[language]" :top-level="3" />
    </template>
  </UiDialog>
</template>
