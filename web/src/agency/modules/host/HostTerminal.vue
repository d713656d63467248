<script setup lang="ts">
import { computed, ref, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { confirmAction } from '@/console/composables/confirm'
import { saveFile } from '@/features/order/saveFile'
import UiButton from '@/ui/UiButton.vue'
import UiChip from '@/ui/UiChip.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import CommandGuide from './CommandGuide.vue'
import CommandLine from './CommandLine.vue'
import { commandsIn, riskOf } from './commands'
import HostScreen from './HostScreen.vue'
import { useHostSession, workAreas } from './useHostSession'

const { office } = defineProps<{ office: string }>()
const { t } = useI18n()
const session = useHostSession(office)
const commandLine = useTemplateRef('commandLine')
// Clearing the screen leaves the transcript whole.
const cleared = ref(new Set<string>())

const shown = computed(() => session.transcript.filter(({ id, area }) => area === session.area && !cleared.value.has(id)))
const paging = computed(() => session.transcript.filter(({ screen }) => screen.code === 'ok').at(-1)?.screen)

async function send(text: string): Promise<boolean> {
  const commands = commandsIn(text)
  const risky = commands.filter(riskOf)
  const effects = [...new Set(risky.map(riskOf))].map((risk) => t(`a.host.confirm.${risk}`)).join(' ')
  const heading = t('a.host.confirm.heading', { command: risky.join(' | ') })
  if (risky.length && !(await confirmAction({ heading, text: effects, action: t('a.host.send'), danger: true }))) return false
  void session.send(commands)
  return true
}

function download(): void {
  const text = session.transcript.map(({ at, area, command, screen }) => `${at} ${area} >${command}\n${screen.text}\n`).join('\n')
  saveFile(new Blob([text], { type: 'text/plain;charset=utf-8' }), `host-${new Date().toISOString().slice(0, 10)}.txt`)
}

void session.enter()
</script>

<template>
  <div class="grid items-start gap-4 xl:grid-cols-[minmax(0,1fr)_18rem]">
    <div class="card min-w-0 overflow-hidden">
      <div class="flex flex-wrap items-center justify-between gap-2 p-3">
        <div role="group" :aria-label="t('a.host.areas')" class="flex gap-1.5">
          <UiChip v-for="area in workAreas" :key="area" :pressed="area === session.area" :aria-label="t('a.host.area', { area })" class="rounded-lg! font-mono" @click="session.enter(area)">
            {{ area }}
          </UiChip>
        </div>
        <p class="text-muted">
          <b class="text-ink">{{ session.offices[session.area] || t('a.host.signedOut') }}</b> · PID {{ session.pid }}
        </p>
      </div>
      <HostScreen :exchanges="shown" />
      <div class="space-y-3 p-3">
        <div v-if="paging && paging.pages > 1" class="flex flex-wrap items-center gap-2">
          <UiButton :disabled="paging.page <= 1" @click="session.send(['PB'])">{{ t('c.ui.previous') }}</UiButton>
          <UiButton :disabled="paging.page >= paging.pages" @click="session.send(['PN'])">{{ t('c.ui.next') }}</UiButton>
          <span class="text-muted">{{ t('a.host.page', { page: paging.page, pages: paging.pages }) }}</span>
        </div>
        <UiNotice v-if="session.problem?.status === 0" tone="danger" class="flex flex-wrap items-center justify-between gap-2">
          {{ t('a.host.noAnswer', { command: session.unanswered }) }}
          <UiButton @click="session.sendAgain">{{ t('a.host.again') }}</UiButton>
        </UiNotice>
        <UiProblem v-else :problem="session.problem" :retry="session.sendAgain" />
        <CommandLine ref="commandLine" :send="send" :pending="session.pending" />
        <div class="flex flex-wrap gap-2">
          <UiButton @click="session.send(['HELP'])">{{ t('a.host.help') }}</UiButton>
          <UiButton @click="cleared = new Set(session.transcript.map(({ id }) => id))">{{ t('a.host.clear') }}</UiButton>
          <UiButton @click="download">{{ t('a.host.download') }}</UiButton>
        </div>
      </div>
    </div>
    <CommandGuide @choose="commandLine?.edit($event)" />
  </div>
</template>
