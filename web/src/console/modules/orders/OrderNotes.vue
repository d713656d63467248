<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { Trash2 } from '@lucide/vue'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { confirmAction } from '../../composables/confirm'
import { useForm } from '../../composables/useForm'
import { useFormat } from '../../composables/useFormat'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import FormField from '../../ui/FormField.vue'
import PageSection from '../../ui/PageSection.vue'
import { ordersApi, type OrderNote } from './api'

const charactersMax = 2000

const { orderId } = defineProps<{ orderId: string }>()

const { t } = useI18n()
const access = useAccessStore()
const format = useFormat()
const key = useIdempotencyKey()
const notes = useResource((signal) => ordersApi.notes(orderId, signal))

const form = useForm({ text: '' }, {
  validate: ({ text }) => ({ text: text.trim() ? [...text].length > charactersMax && t('c.orders.notes.tooLong', charactersMax) : t('c.ui.required') }),
  submit: ({ text }) => ordersApi.addNote(orderId, text, key.keyFor(text)),
})

async function add() {
  if (!(await form.submit())) return
  key.done()
  form.reset()
  await notes.reload()
}

async function remove({ note_id, order_id }: OrderNote) {
  const run = () => ordersApi.deleteNote(order_id, note_id)
  await confirmAction({ heading: t('c.orders.notes.delete'), text: t('c.orders.notes.deleteText'), action: t('c.ui.delete'), danger: true, run })
  await notes.reload()
}
</script>

<template>
  <PageSection :heading="$t('c.orders.notes.heading')" :description="$t('c.orders.notes.hint')">
    <AsyncContent v-slot="{ data }" :of="notes">
      <p v-if="!data.notes.length" class="text-muted">{{ $t('c.orders.notes.empty') }}</p>
      <ul v-else class="space-y-2">
        <li v-for="note in data.notes" :key="note.note_id" class="flex items-start justify-between gap-2 rounded-lg bg-paper px-3 py-2">
          <div class="min-w-0">
            <p class="wrap-anywhere whitespace-pre-wrap">{{ note.text || $t('c.orders.notes.damaged') }}</p>
            <p class="text-sm text-muted">{{ note.staff.username || $t('c.orders.erased') }} · {{ format.dateTime(note.at) }}</p>
          </div>
          <button
            v-if="access.may('deleteOrderNote')"
            type="button"
            :aria-label="$t('c.orders.notes.delete')"
            class="grid size-8 shrink-0 place-items-center rounded-md text-muted hover:bg-danger-soft hover:text-danger print:hidden"
            @click="remove(note)"
          >
            <Trash2 class="size-4" aria-hidden="true" />
          </button>
        </li>
      </ul>
    </AsyncContent>
    <form v-if="access.may('addOrderNote')" class="mt-4 space-y-2 print:hidden" novalidate @submit.prevent="add">
      <FormField v-model="form.values.text" :label="$t('c.orders.notes.label')" :error="form.errors.text" multiline />
      <UiProblem :problem="form.problem" />
      <UiButton type="submit" :pending="form.pending">{{ $t('c.orders.notes.add') }}</UiButton>
    </form>
  </PageSection>
</template>
