<script setup lang="ts">
// Adds one terminal, or a list of them, to an office. `office` is the one chosen at first.
import { computed, shallowReactive, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useForm } from '@/console/composables/useForm'
import { useResource } from '@/console/composables/useResource'
import CheckField from '@/console/ui/CheckField.vue'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import { useAccessStore } from '@/stores/access'
import UiNotice from '@/ui/UiNotice.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { listOffices, type Office } from '../offices/api'
import { addTerminal, listTerminals, type Terminal } from './api'
import { isPid, parsePids, pidsAtOnceMax, typedPid } from './terminalText'

const props = defineProps<{ office?: string }>()
const emit = defineEmits<{ added: [terminals: Terminal[]]; close: [] }>()

const { t } = useI18n()
// A technician may add terminals without seeing the offices, and types the number.
const mayListOffices = useAccessStore().may('listOffices')
const offices = useResource(async (signal): Promise<Office[]> => (mayListOffices ? listOffices(signal) : []))
const existing = useResource(async (signal) => (await listTerminals({}, signal)).terminals)
// If a request fails midway, the next attempt goes on with the rest.
const added = shallowReactive<Terminal[]>([])

const hasPid = (terminals: Terminal[], office: string, pid: string): boolean => terminals.some((each) => each.office === office && each.pid === pid)

function pidError(office: string, pids: string[]): string | false {
  if (pids.length === 0) return t('c.ui.required')
  if (pids.length > pidsAtOnceMax) return t('a.terminals.add.tooMany', { count: pidsAtOnceMax })
  const wrong = pids.find((pid) => !isPid(pid))
  if (wrong) return t('a.terminals.add.wrongPid', { pid: wrong })
  const taken = pids.find((pid) => hasPid(existing.data ?? [], office, pid))
  return taken !== undefined && t('a.terminals.add.pidTaken', { pid: taken })
}

const form = useForm(
  { office: props.office ?? '', pid: '', name: '', group: '', simple: false },
  {
    validate: ({ office, pid }) => ({ office: !office.trim() && t('c.ui.required'), pid: pidError(typedPid(office), parsePids(pid)) }),
    async submit({ office: typedOffice, pid: typed, name, group, simple }) {
      const [office, pids] = [typedPid(typedOffice), parsePids(typed)]
      const kind = chosen.value?.kind === 'air' || simple ? 'script' : 'host'
      for (const pid of pids.filter((each) => !hasPid(added, office, each))) {
        added.push(await addTerminal({ office, pid, kind, simple, name: (pids.length === 1 && name.trim()) || undefined, group: group.trim() || undefined }))
      }
      emit('added', [...added])
    },
  },
)

const chosen = computed((): Office | undefined => offices.data?.find(({ office }) => office === form.values.office))
const count = computed(() => parsePids(form.values.pid).length)
const options = computed(() => offices.data?.map(({ office, name, kind }) => ({ value: office, text: `${office} · ${name} · ${t(`a.ui.kinds.${kind}`)}` })) ?? [])

watch(() => offices.data, (all) => mayListOffices && !chosen.value && (form.values.office = all?.[0]?.office ?? ''))
// Air terminals run the agency's own programs, which mostly only poll and report.
watch(() => chosen.value?.kind, (kind) => (form.values.simple = kind === 'air'))

const close = (): void => (added.length > 0 ? emit('added', [...added]) : emit('close'))
</script>

<template>
  <FormDialog
    :heading="$t('a.terminals.add.heading')"
    :action="count > 1 ? $t('a.terminals.add.several', { count }) : $t('c.ui.add')"
    :pending="form.pending"
    :disabled="offices.pending"
    :problem="form.problem ?? offices.problem"
    @submit="form.submit"
    @close="close"
  >
    <FormField v-if="!mayListOffices" v-model="form.values.office" :label="$t('a.ui.office')" :error="form.errors.office" autocomplete="off" autocapitalize="characters" />
    <UiNotice v-else-if="offices.data?.length === 0">
      {{ $t('a.terminals.add.noOffice') }}
      <RouterLink to="/offices?add=1" class="link">{{ $t('a.offices.add') }}</RouterLink>
    </UiNotice>
    <UiSelect v-else v-model="form.values.office" :label="$t('a.ui.office')" :error="form.errors.office" :options="options" />
    <FormField v-model="form.values.pid" multiline rows="2" label="PID" :hint="$t('a.terminals.add.pidHint')" :error="form.errors.pid" autocomplete="off" autocapitalize="characters" spellcheck="false" />
    <div class="grid gap-4 sm:grid-cols-2">
      <FormField v-if="count <= 1" v-model="form.values.name" :label="$t('a.terminals.name')" :hint="$t('a.terminals.optional')" :error="form.errors.name" autocomplete="off" />
      <FormField v-model="form.values.group" :label="$t('a.terminals.group')" :hint="$t('a.terminals.optional')" :error="form.errors.group" autocomplete="off" />
    </div>
    <CheckField v-model="form.values.simple" :label="$t('a.terminals.simple')" :hint="$t('a.terminals.simpleHint')" />
    <p v-if="count > 1 && added.length > 0" role="status" class="text-muted">{{ $t('a.terminals.add.progress', { added: added.length, count }) }}</p>
  </FormDialog>
</template>
