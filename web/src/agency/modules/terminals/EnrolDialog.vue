<script setup lang="ts">
// Connects machines to terminals of one office: by a one-time code in the command to run, or by an id
// and a secret for programs that do not enrol. Both are shown only here.
import { computed, reactive } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useResource } from '@/console/composables/useResource'
import LoadingRows from '@/console/ui/LoadingRows.vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import CodeBlock from '@/console/ui/CodeBlock.vue'
import { useLive } from '../../shared/live'
import { createCode, createSecret, listTerminals, type Terminal } from './api'
import { credentialsText, enrolCommand, installCommand, isUnencrypted } from './commands'
import { labelOf } from './terminalText'

const props = defineProps<{ terminals: Terminal[] }>()
const emit = defineEmits<{ close: [] }>()

const { t } = useI18n()
const access = useAccessStore()
const { origin } = location

const first = computed(() => props.terminals[0])
const isSingle = computed(() => props.terminals.length === 1)
const heading = computed(() => (isSingle.value && first.value ? t('a.terminals.enrol.heading', { name: labelOf(first.value) }) : t('a.terminals.enrol.headingSeveral', { count: props.terminals.length })))

// One text per terminal. A retry skips those that have one, since a new code or secret ends the old one.
function useTexts(create: (terminal: Terminal) => Promise<string>) {
  const texts = reactive(new Map<string, string>())
  const { run, pending, problem } = useAsyncAction(async () => {
    for (const terminal of props.terminals.filter((each) => !texts.has(labelOf(each)))) texts.set(labelOf(terminal), await create(terminal))
  })
  const text = computed(() => [...texts].map(([label, each]) => (isSingle.value ? each : `# ${label}\n${each}`)).join('\n\n'))
  return reactive({ run, pending, problem, text })
}
const commands = useTexts(async ({ terminal_id: id, office_kind: kind }) => enrolCommand(kind, origin, (await createCode(id)).code))
const secrets = useTexts(async ({ terminal_id: id }) => credentialsText(origin, id, (await createSecret(id)).secret))
void commands.run()

const current = useResource(async (signal) => {
  const { terminals } = await listTerminals({ office: first.value?.office }, signal)
  return terminals.filter(({ terminal_id: id }) => props.terminals.some((each) => each.terminal_id === id))
})
useLive(['terminal'], current.reload)
const online = computed(() => current.data?.filter((each) => each.online).length ?? 0)
const hasSecret = computed(() => (current.data ?? props.terminals).some(({ enrolled }) => enrolled))
</script>

<template>
  <UiDialog wide :heading="heading" @close="emit('close')">
    <div class="space-y-3">
      <template v-if="first?.office_kind === 'air'">
        <p>
          {{ $t('a.terminals.enrol.install') }}
          <RouterLink to="/help?topic=terminal" target="_blank" class="link">{{ $t('a.terminals.enrol.example') }}</RouterLink>
        </p>
        <CodeBlock :text="installCommand" :label="$t('a.terminals.enrol.installCommand')" wrap />
      </template>
      <p>{{ $t(isSingle ? 'a.terminals.enrol.run' : 'a.terminals.enrol.runEach') }}</p>
      <UiProblem :problem="commands.problem" :retry="commands.run" />
      <CodeBlock v-if="commands.text" :text="commands.text" :label="$t('a.terminals.enrol.command')" wrap />
      <LoadingRows v-else-if="commands.pending" />
      <p class="text-sm text-muted">{{ $t('a.terminals.enrol.codeLasts') }} {{ terminals.some(({ enrolled }) => enrolled) ? $t('a.terminals.enrol.replacesMachine') : '' }}</p>
    </div>
    <details v-if="access.may('createTerminalSecret')" class="mt-4 border-t border-line pt-2" @toggle="current.reload()">
      <summary class="cursor-pointer py-2 font-medium">{{ $t('a.terminals.enrol.useSecret') }}</summary>
      <div class="space-y-3">
        <p>{{ $t('a.terminals.enrol.secretText') }}</p>
        <UiProblem :problem="secrets.problem" :retry="secrets.run" />
        <template v-if="secrets.text">
          <CodeBlock :text="secrets.text" :label="$t('a.terminals.enrol.secret')" wrap />
          <UiNotice tone="warn">{{ $t('a.terminals.enrol.shownOnce') }}</UiNotice>
        </template>
        <template v-else>
          <UiNotice v-if="hasSecret" tone="warn">{{ $t('a.terminals.enrol.replacesSecret') }}</UiNotice>
          <UiButton :variant="hasSecret ? 'danger' : 'primary'" :pending="secrets.pending" @click="secrets.run()">{{ $t('a.terminals.enrol.createSecret') }}</UiButton>
        </template>
      </div>
    </details>
    <UiNotice v-if="isUnencrypted(origin)" tone="warn" class="mt-4">{{ $t('a.terminals.enrol.unencrypted') }}</UiNotice>
    <div class="mt-4 flex flex-wrap items-center justify-between gap-2">
      <p role="status" :class="online === terminals.length ? 'font-medium text-rail' : 'text-muted'">
        {{ isSingle ? $t(online ? 'a.terminals.enrol.connected' : 'a.terminals.enrol.waiting') : $t('a.terminals.summary', { online, total: terminals.length }) }}
      </p>
      <UiButton @click="emit('close')">{{ $t('a.terminals.enrol.done') }}</UiButton>
    </div>
  </UiDialog>
</template>
