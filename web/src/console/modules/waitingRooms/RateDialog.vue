<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { useForm } from '../../composables/useForm'
import FormDialog from '../../ui/FormDialog.vue'
import FormField from '../../ui/FormField.vue'
import { waitingRoomApi, type Sale } from './api'
import { wholeNumber } from './wholeNumber'

const { sale } = defineProps<{ sale: Sale }>()
const emit = defineEmits<{ done: []; close: [] }>()

const { t } = useI18n()
const form = useForm({ per_minute: String(sale.per_minute) }, {
  validate: ({ per_minute }) => ({ per_minute: wholeNumber(per_minute) === undefined && t('c.waitingRooms.wholeNumber') }),
  async submit({ per_minute }) {
    await waitingRoomApi.changeRate(sale.sale_id, wholeNumber(per_minute) ?? 0)
    emit('done')
  },
})
</script>

<template>
  <FormDialog :heading="sale.name" :action="t('c.ui.save')" :pending="form.pending" :problem="form.problem" @submit="form.submit()" @close="emit('close')">
    <FormField
      v-model="form.values.per_minute"
      :label="t('c.waitingRooms.per_minute')"
      :hint="t('c.waitingRooms.rateHint')"
      :error="form.errors.per_minute"
      inputmode="numeric"
      autofocus
    />
  </FormDialog>
</template>
