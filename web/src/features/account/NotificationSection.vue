<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { api } from '@/api/endpoints'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useLoad } from '@/composables/useLoad'
import { language } from '@/i18n'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { canPush, subscribedBrowser } from './browserPush'

// Watch jobs hold seats for minutes only: their owners are to hear of it at once.

const { t, te } = useI18n()
const { data: ways, problem, load } = useLoad(() => api.notificationChannels())
void load()

const open = ref(false)
const refused = ref(false)
const said = ref<{ id: string; good: boolean; text: string }>()
const form = reactive({ kind: 'dingtalk', settings: {} as Record<string, string> })
watch(() => form.kind, () => (form.settings = {}))

const kinds = computed(() =>
  (ways.value?.kinds ?? []).filter(({ name }) => name !== 'web_push').map(({ name }) => ({ value: name, text: nameOf(name) })),
)
const wanted = computed(() => ways.value?.kinds.find(({ name }) => name === form.kind)?.settings ?? [])
const nameOf = (kind: string) => (te(`notification.kind.${kind}`) ? t(`notification.kind.${kind}`) : kind)
const labelOf = (setting: string): string => (te(`notification.setting.${setting}`) ? t(`notification.setting.${setting}`) : setting)

const save = async (kind: string, settings: Record<string, string>) => {
  await api.addNotificationChannel({ name: nameOf(kind), kind, language: language.value, settings })
  open.value = false
  form.settings = {}
  await load()
}

const { run: add, pending: adding, problem: addProblem } = useAsyncAction(() =>
  save(form.kind, Object.fromEntries(Object.entries(form.settings).filter(([, value]) => value))),
)
const { run: addBrowser, pending: asking, problem: browserProblem } = useAsyncAction(async () => {
  refused.value = false
  const settings = await subscribedBrowser(ways.value!.browser_key).catch(() => undefined)
  if (settings) await save('web_push', settings)
  else refused.value = true
})
const { run: remove, pending: removing, problem: removeProblem } = useAsyncAction(async (id: string) => {
  await api.removeNotificationChannel(id)
  await load()
})
const { run: tryOut, pending: trying, problem: tryProblem } = useAsyncAction(async (id: string) => {
  said.value = undefined
  const receipt = await api.testNotificationChannel(id)
  const good = receipt.outcome === 'taken'
  said.value = { id, good, text: good ? t('notification.sent') : t('notification.notSent', { why: receipt.said }) }
})
</script>

<template>
  <section class="card space-y-4 p-5 sm:p-6">
    <div class="flex flex-wrap items-center justify-between gap-3">
      <h2 class="text-xl font-semibold">{{ $t('notification.heading') }}</h2>
      <UiButton v-if="!open && ways" @click="open = true">{{ $t('notification.add') }}</UiButton>
    </div>
    <p class="text-muted">{{ $t('notification.why') }}</p>
    <UiProblem v-if="problem" :problem="problem" :retry="load" />
    <UiProblem :problem="removeProblem ?? tryProblem ?? browserProblem" />
    <ul v-if="ways?.channels.length" class="divide-y divide-line">
      <li v-for="each in ways.channels" :key="each.id" class="space-y-2 py-3">
        <div class="flex flex-wrap items-center justify-between gap-3">
          <span class="font-medium">{{ each.name }}</span>
          <span class="flex gap-2">
            <UiButton :pending="trying" :aria-label="$t('notification.testOne', { name: each.name })" @click="tryOut(each.id)">
              {{ $t('notification.test') }}
            </UiButton>
            <UiButton :disabled="removing" :aria-label="$t('notification.removeOne', { name: each.name })" @click="remove(each.id)">
              {{ $t('notification.remove') }}
            </UiButton>
          </span>
        </div>
        <UiNotice v-if="said?.id === each.id" :tone="said.good ? 'good' : 'danger'">{{ said.text }}</UiNotice>
      </li>
    </ul>
    <UiButton v-if="ways && canPush()" :pending="asking" @click="addBrowser()">{{ $t('notification.browser') }}</UiButton>
    <UiNotice v-if="refused" tone="danger">{{ $t('notification.browserRefused') }}</UiNotice>
    <form v-if="open" class="space-y-4" novalidate @submit.prevent="add()">
      <UiSelect v-model="form.kind" :label="$t('notification.where')" :options="kinds" />
      <p class="text-sm text-muted">{{ $t(`notification.hint.${form.kind}`) }}</p>
      <UiTextField
        v-for="each in wanted"
        :key="form.kind + each.name"
        :model-value="form.settings[each.name] ?? ''"
        :label="each.required ? labelOf(each.name) : $t('notification.optional', { name: labelOf(each.name) })"
        :type="each.secret ? 'password' : 'text'"
        autocomplete="off"
        :maxlength="2000"
        @update:model-value="(value: string) => (form.settings[each.name] = value)"
      />
      <UiProblem :problem="addProblem" />
      <UiButton type="submit" variant="primary" :pending="adding">{{ $t('notification.save') }}</UiButton>
    </form>
  </section>
</template>
