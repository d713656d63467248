<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import UiSelect from '@/ui/UiSelect.vue'
import type { WatchState } from '../state'
import PageHeader from '../ui/PageHeader.vue'
import LogList from './LogList.vue'

const { state } = defineProps<{ state: WatchState }>()
const { t } = useI18n()

const about = ref('')
const options = computed(() => [{ value: '', text: t('w.log.all') }, ...[...new Set(state.log.map((line) => line.about))].map((name) => ({ value: name, text: name }))])
const lines = computed(() => state.log.filter((line) => !about.value || line.about === about.value))
</script>

<template>
  <div>
    <PageHeader :heading="$t('w.log.heading')" />
    <UiSelect v-model="about" :label="$t('w.log.filter')" :options="options" class="mb-4 sm:max-w-xs" />
    <LogList :lines="lines" />
  </div>
</template>
