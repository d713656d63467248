<script setup lang="ts">
// Chooses the API key whose default callback address gets a task's result. Renders nothing if no key has one.
import { computed, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useResource } from '@/console/composables/useResource'
import UiSelect from '@/ui/UiSelect.vue'
import { listKeys } from './api'

const callback = defineModel<{ key_id: string } | undefined>()

const { t } = useI18n()
const keys = useResource((signal) => listKeys('', signal))
const usable = computed(() => keys.data?.filter((key) => key.enabled && key.callback_url) ?? [])
const options = computed(() => [{ value: '', text: t('a.keys.picker.none') }, ...usable.value.map((key) => ({ value: key.key_id, text: key.name }))])
const chosen = computed({ get: () => callback.value?.key_id ?? '', set: (id) => (callback.value = id ? { key_id: id } : undefined) })
const address = computed(() => usable.value.find((key) => key.key_id === chosen.value)?.callback_url?.split('?')[0])

watch(usable, ([first]) => (chosen.value ||= first?.key_id ?? ''), { once: true })
</script>

<template>
  <UiSelect v-if="usable.length > 0" v-model="chosen" :label="t('a.keys.picker.label')" :hint="address" :options="options" class="min-w-0 wrap-anywhere" />
</template>
