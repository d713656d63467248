<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAccessStore } from '@/stores/access'
import { useSessionStore } from '@/stores/session'
import UiButton from '@/ui/UiButton.vue'
import { toast } from '../../composables/toast'
import { useForm } from '../../composables/useForm'
import { useFormat } from '../../composables/useFormat'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import FormDialog from '../../ui/FormDialog.vue'
import MoneyField from '../../ui/MoneyField.vue'
import PageSection from '../../ui/PageSection.vue'
import { getBalance, setBalance } from './api'

const props = defineProps<{ username: string }>()

const { t } = useI18n()
const access = useAccessStore()
const session = useSessionStore()
const format = useFormat()
const balance = useResource((signal) => getBalance(props.username, signal))
const isEditing = ref(false)
const mayChange = computed(() => access.may('setBalance') && balance.data !== undefined && props.username !== session.username?.toLowerCase())

const form = useForm(
  { balance: undefined as number | undefined },
  {
    validate: (values) => ({ balance: values.balance === undefined && t('c.ui.invalidAmount', { example: 100 }) }),
    // It is refused if the balance has changed meanwhile, so the dialog then shows the new one.
    submit: (values) => setBalance(props.username, values.balance ?? 0, balance.data ?? 0).finally(balance.reload),
  },
)

function edit() {
  form.reset({ balance: balance.data })
  isEditing.value = true
}

async function save() {
  if (!(await form.submit())) return
  isEditing.value = false
  toast(t('c.ui.saved'))
}
</script>

<template>
  <PageSection :heading="$t('c.customers.balance.title')">
    <AsyncContent v-slot="{ data }" :of="balance">
      <div class="flex flex-wrap items-center justify-between gap-3">
        <p class="text-2xl font-semibold tabular-nums">{{ format.money(data) }}</p>
        <UiButton v-if="mayChange" @click="edit">{{ $t('c.customers.balance.change') }}</UiButton>
      </div>
    </AsyncContent>
    <FormDialog v-if="isEditing" :heading="$t('c.customers.balance.change')" :action="$t('c.ui.save')" :pending="form.pending" :problem="form.problem" @submit="save" @close="isEditing = false">
      <MoneyField v-model="form.values.balance" :label="$t('c.customers.balance.next')" :hint="$t('c.customers.balance.hint', { amount: format.money(balance.data ?? 0) })" :error="form.errors.balance" />
    </FormDialog>
  </PageSection>
</template>
