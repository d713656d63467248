<script setup lang="ts">
// A barcode that a press enlarges for the gate, with the slot below it. The saved one is shown until the server has answered.
import { computed, ref, watch } from 'vue'
import type { Ticket } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import UiDialog from '@/ui/UiDialog.vue'
import CodePicture from './CodePicture.vue'

// It is loaded again when `version` changes.
const { version, fetch, findSaved } = defineProps<{ label: string; mode?: Ticket['mode']; version: string; fetch: () => Promise<string>; findSaved: () => Promise<string | undefined>; size: string }>()

const saved = useLoad(() => findSaved())
const { data: fresh, problem, load } = useLoad(() => fetch())
const svg = computed(() => fresh.value ?? saved.data.value)
watch(() => version, () => void Promise.all([saved.load(), load()]), { immediate: true })

const large = ref(false)
</script>

<template>
  <button v-if="problem && !svg" type="button" class="aspect-square shrink-0 rounded-lg p-2 text-sm text-muted underline ring-1 ring-line" :class="size" @click="load">
    {{ $t('ticket.codeFailed') }}
  </button>
  <button v-else type="button" :disabled="!svg" class="shrink-0 overflow-hidden rounded-lg bg-white pb-1 text-sm text-rail ring-1 ring-line hover:ring-rail" :class="size" @click="large = true">
    <CodePicture :svg="svg ?? ''" :label="label" class="aspect-square p-2" />
    <span class="mt-1 block">{{ $t('ticket.enlarge') }}</span>
  </button>
  <UiDialog v-if="large && svg" :heading="$t('ticket.atGate', { mode })" class="max-sm:m-0 max-sm:h-dvh max-sm:max-h-none max-sm:w-full max-sm:max-w-none max-sm:rounded-none max-sm:bg-white" @close="large = false">
    <CodePicture :svg="svg" :label="label" class="mx-auto aspect-square max-h-[60dvh] rounded-xl p-4" />
    <div class="mt-5 text-center text-lg"><slot /></div>
  </UiDialog>
</template>
