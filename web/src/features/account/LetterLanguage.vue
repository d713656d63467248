<script setup lang="ts">
import { computed } from 'vue'
import { api } from '@/api/endpoints'
import type { Me } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { languages } from '@/i18n/languages'
import { offeredLanguages } from '@/i18n/shopLanguage'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'

const { me } = defineProps<{ me: Me }>()
const emit = defineEmits<{ changed: [Me] }>()

// The account keeps a language that the operator no longer offers.
const options = computed(() => [...new Set([...offeredLanguages.value, me.language])].map((value) => ({ value, text: languages[value].name })))

const { run: speak, problem } = useAsyncAction(async (language: Me['language']) => emit('changed', await api.setLanguage(language)))
const language = computed({ get: () => me.language, set: (next) => void speak(next) })
</script>

<template>
  <section class="card space-y-4 p-5 sm:p-6">
    <UiSelect v-model="language" :label="$t('profile.language')" :options="options" />
    <UiProblem :problem="problem" />
  </section>
</template>
