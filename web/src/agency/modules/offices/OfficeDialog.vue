<script setup lang="ts">
// Creates an office, or edits the one that is given.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { api } from '@/api/endpoints'
import { toast } from '@/console/composables/toast'
import { useForm } from '@/console/composables/useForm'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import { useSettingsStore } from '@/stores/settings'
import UiSelect from '@/ui/UiSelect.vue'
import BranchSelect from '../../shared/BranchSelect.vue'
import { hasRail } from '../../shared/rail'
import { putOffice, type Office } from './api'

const props = defineProps<{ office?: Office; taken?: string[] }>()
const emit = defineEmits<{ saved: [office: Office]; close: [] }>()

const { t } = useI18n()
const store = useSettingsStore()

const code = (typed: string): string => typed.normalize('NFKC').replace(/\s/g, '').toUpperCase()
const hasTrains = store.settings?.has_trains === true
const { office: number = '', name = '', kind = hasTrains ? 'rail' : 'air', scope = '', station = '', buyer = '', contact = '' } = props.office ?? {}

function numberError(typed: string): string | false {
  if (!/^[A-Z]{3}\d{3}$/.test(typed)) return t('a.offices.form.numberShape')
  return props.taken?.includes(typed) === true && t('a.offices.form.numberTaken')
}

const form = useForm(
  { number, name, kind, scope, station, buyer, contact },
  {
    validate: (values) => ({
      number: numberError(code(values.number)),
      name: !values.name.trim() && t('c.ui.required'),
      station: values.kind === 'rail' && !/^[A-Z]{3}$/.test(code(values.station)) && t('a.offices.form.stationShape'),
    }),
    async submit(values) {
      const ofKind = values.kind === 'rail' ? { station: code(values.station), buyer: values.buyer.trim() || undefined } : { station: '' }
      const saved = await putOffice(code(values.number), {
        name: values.name.trim(),
        kind: values.kind,
        scope: values.scope || undefined,
        contact: values.contact.trim(),
        ...ofKind,
      }, !props.office)
      toast(t('c.ui.saved'))
      emit('saved', saved)
    },
  },
)

// A new office starts in the part that its administrator looks after.
async function proposeScope(): Promise<void> {
  const { grants } = await api.permissions()
  const [widest] = grants.filter(({ role }) => role !== 'customer').map(({ scope: part }) => part).sort((a, b) => a.length - b.length)
  form.values.scope ||= widest ?? '/'
}
if (!props.office) proposeScope().catch(() => undefined)

const kinds = computed(() => (['air', 'rail'] as const).map((value) => ({ value, text: t(`a.ui.kinds.${value}`) })))
const isKindFixed = computed(() => (props.office?.terminals ?? 0) > 0)
</script>

<template>
  <FormDialog
    :heading="office ? $t('a.offices.form.edit', { office: office.office }) : $t('a.offices.add')"
    :action="$t('c.ui.save')"
    :pending="form.pending"
    :problem="form.problem"
    @submit="form.submit"
    @close="emit('close')"
  >
    <FormField v-if="!office" v-model="form.values.number" :label="$t('a.offices.form.number')" :hint="$t('a.offices.form.numberShape')" :error="form.errors.number" autocomplete="off" autocapitalize="characters" spellcheck="false" />
    <FormField v-model="form.values.name" :label="$t('a.offices.name')" :error="form.errors.name" autocomplete="off" />
    <UiSelect v-if="hasRail() || kind === 'rail'" v-model="form.values.kind" :label="$t('a.offices.kind')" :hint="$t(`a.offices.form.${isKindFixed ? 'kindFixed' : form.values.kind}`)" :error="form.errors.kind" :options="kinds" :disabled="isKindFixed" />
    <div v-if="form.values.kind === 'rail'" class="grid gap-4 sm:grid-cols-2">
      <FormField v-model="form.values.station" :label="$t('a.offices.station')" :hint="$t('a.offices.form.stationShape')" :error="form.errors.station" autocomplete="off" autocapitalize="characters" />
      <FormField v-model="form.values.buyer" :label="$t('a.offices.buyer')" :hint="$t(office ? 'a.offices.form.buyerHint' : 'a.offices.form.buyerDefault')" :error="form.errors.buyer" autocomplete="off" autocapitalize="none" />
    </div>
    <BranchSelect v-model="form.values.scope" :label="$t('a.offices.scope')" :hint="$t('a.offices.form.scopeHint')" :error="form.errors.scope" />
    <FormField v-model="form.values.contact" :label="$t('a.offices.contact')" :hint="$t('a.offices.form.optional')" :error="form.errors.contact" autocomplete="off" />
  </FormDialog>
</template>
