<script setup lang="ts">
import { onBeforeUnmount, onMounted, useId, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'

defineProps<{ heading: string; wide?: boolean }>()
const emit = defineEmits<{ close: [] }>()

const { t } = useI18n()
const id = useId()
const dialog = useTemplateRef<HTMLDialogElement>('dialog')

onMounted(() => dialog.value?.showModal())
// Closing, unlike removing, gives the focus back to where it was.
onBeforeUnmount(() => dialog.value?.close())

// The second click of a double click on the opening button lands outside.
function clickOutside({ detail: clicks }: MouseEvent): void {
  if (clicks < 2) emit('close')
}
</script>

<template>
  <dialog
    ref="dialog"
    :aria-labelledby="id"
    class="m-auto rounded-2xl bg-card p-0 text-ink shadow-2xl"
    :class="wide ? 'w-[min(56rem,calc(100vw-2rem))]' : 'w-[min(30rem,calc(100vw-2rem))]'"
    @cancel.prevent="emit('close')"
    @click.self="clickOutside"
  >
    <div class="p-6">
      <div class="mb-4 flex items-start justify-between gap-4">
        <h2 :id="id" class="text-xl font-semibold">{{ heading }}</h2>
        <button
          type="button"
          :aria-label="t('common.close')"
          class="-m-2 grid size-11 place-items-center rounded-full text-2xl leading-none text-muted hover:bg-paper"
          @click="emit('close')"
        >
          ×
        </button>
      </div>
      <slot />
    </div>
  </dialog>
</template>
