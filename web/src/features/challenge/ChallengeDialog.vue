<script setup lang="ts">
import { ref } from 'vue'
import { api } from '@/api/endpoints'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useChallengeStore } from '@/stores/challenge'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSpinner from '@/ui/UiSpinner.vue'
import UiTextField from '@/ui/UiTextField.vue'

const store = useChallengeStore()
const picture = ref<{ token: string; image: string }>()
const letters = ref('')

const { run: draw, pending, problem } = useAsyncAction(async () => {
  const { token, puzzle } = await api.challenge('picture')
  picture.value = { token, image: (puzzle as { image: string }).image }
  letters.value = ''
})
</script>

<template>
  <UiDialog :heading="$t('challenge.heading')" @close="store.end()">
    <p class="flex items-center gap-3" role="status"><UiSpinner /> {{ $t('challenge.text') }}</p>
    <UiProblem :problem="problem" class="mt-4" />
    <form v-if="picture" class="mt-5 space-y-4" @submit.prevent="store.end(`${picture.token} ${letters.trim()}`)">
      <img :src="picture.image" :alt="$t('challenge.picture')" class="w-full max-w-72 rounded border border-line bg-white" />
      <UiTextField v-model="letters" :label="$t('challenge.letters')" :maxlength="8" autocomplete="off" />
      <div class="flex flex-wrap justify-end gap-3">
        <UiButton :pending="pending" @click="draw()">{{ $t('challenge.other') }}</UiButton>
        <UiButton type="submit" variant="primary" :disabled="!letters.trim()">{{ $t('challenge.send') }}</UiButton>
      </div>
    </form>
    <UiButton v-else class="mt-5" :pending="pending" @click="draw()">{{ $t('challenge.type') }}</UiButton>
  </UiDialog>
</template>
