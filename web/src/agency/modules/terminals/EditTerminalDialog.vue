<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { toast } from '@/console/composables/toast'
import { useForm } from '@/console/composables/useForm'
import CheckField from '@/console/ui/CheckField.vue'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import { impliedTypes, taskTypes } from '../../shared/tasks'
import { changeTerminal, type Terminal } from './api'
import { isPid, labelOf, splitList, typedPid } from './terminalText'

const props = defineProps<{ terminal: Terminal }>()
const emit = defineEmits<{ saved: []; close: [] }>()

const { t } = useI18n()

const limits = { slots: 16, queue: 100, weight: 100 }
const numbers = ['slots', 'queue', 'weight'] as const
const numberIn = (text: string): number => Number(text.normalize('NFKC'))
const rangeError = (text: string, max: number): string | false =>
  !(Number.isInteger(numberIn(text)) && numberIn(text) >= 1 && numberIn(text) <= max) && t('a.terminals.edit.range', { max })

const { pid, name, group, remark, simple, types, slots, queue, weight, addresses } = props.terminal
const form = useForm(
  { pid, name, group, remark, simple, types: [...types], slots: String(slots), queue: String(queue), weight: String(weight), addresses: addresses.join('\n') },
  {
    validate: (values) => ({
      pid: !isPid(typedPid(values.pid)) && t('a.terminals.edit.pidHint'),
      types: values.types.length === 0 && t('a.terminals.edit.noTypes'),
      ...Object.fromEntries(numbers.map((field) => [field, rangeError(values[field], limits[field])])),
    }),
    async submit(values) {
      await changeTerminal(props.terminal.terminal_id, {
        ...values,
        ...Object.fromEntries((['name', 'group', 'remark'] as const).map((field) => [field, values[field].trim()])),
        pid: typedPid(values.pid),
        slots: numberIn(values.slots),
        queue: numberIn(values.queue),
        weight: numberIn(values.weight),
        addresses: splitList(values.addresses),
      })
      toast(t('c.ui.saved'))
      emit('saved')
      emit('close')
    },
  },
)
</script>

<template>
  <FormDialog wide :heading="$t('a.terminals.edit.heading', { name: labelOf(terminal) })" :action="$t('c.ui.save')" :pending="form.pending" :problem="form.problem" @submit="form.submit" @close="emit('close')">
    <div class="grid gap-4 sm:grid-cols-3">
      <FormField v-model="form.values.pid" label="PID" :error="form.errors.pid && $t('a.terminals.edit.pidHint')" autocomplete="off" autocapitalize="characters" />
      <FormField v-model="form.values.name" :label="$t('a.terminals.name')" :error="form.errors.name" autocomplete="off" />
      <FormField v-model="form.values.group" :label="$t('a.terminals.group')" :error="form.errors.group" autocomplete="off" />
      <FormField v-for="field in numbers" :key="field" v-model="form.values[field]" :label="$t(`a.terminals.${field}`)" :hint="$t(`a.terminals.edit.${field}Hint`)" :error="form.errors[field]" inputmode="numeric" />
    </div>
    <CheckField v-model="form.values.simple" :label="$t('a.terminals.simple')" :hint="$t('a.terminals.simpleHint')" />
    <fieldset>
      <legend class="font-medium">{{ $t('a.terminals.types') }}</legend>
      <div class="grid grid-cols-2 gap-x-3 sm:grid-cols-4">
        <label v-for="type in taskTypes" :key="type" class="flex cursor-pointer items-center gap-2 py-1.5">
          <input v-if="impliedTypes(form.values.types).includes(type)" type="checkbox" checked disabled class="size-5 shrink-0" />
          <input v-else v-model="form.values.types" type="checkbox" :value="type" class="size-5 shrink-0" />{{ $t(`a.ui.types.${type}`) }}
        </label>
      </div>
      <p v-if="form.errors.types" role="alert" class="text-sm text-danger">{{ form.errors.types }}</p>
    </fieldset>
    <div class="grid gap-4 sm:grid-cols-2">
      <FormField v-model="form.values.addresses" multiline rows="2" :label="$t('a.terminals.addresses')" :hint="$t('a.terminals.edit.addressesHint')" :error="form.errors.addresses" spellcheck="false" />
      <FormField v-model="form.values.remark" :label="$t('a.terminals.remark')" :error="form.errors.remark" autocomplete="off" />
    </div>
  </FormDialog>
</template>
