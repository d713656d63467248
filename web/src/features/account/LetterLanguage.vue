<script setup lang="ts">
import { computed, ref } from 'vue'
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

// A choice that is made during a save is sent after it.
const unsaved = ref<Me['language']>()
const { run: save, problem } = useAsyncAction(async () => {
  try {
    let sent: Me['language'] | undefined
    while (unsaved.value && unsaved.value !== sent) {
      sent = unsaved.value
      emit('changed', await api.setLanguage(sent))
    }
  } finally {
    unsaved.value = undefined
  }
})
const language = computed({
  get: () => unsaved.value ?? me.language,
  set(next) {
    unsaved.value = next
    void save()
  },
})
</script>

<template>
  <section class="card space-y-4 p-5 sm:p-6">
    <UiSelect v-model="language" :label="$t('profile.language')" :options="options" />
    <UiProblem :problem="problem" />
  </section>
</template>
