<script setup lang="ts">
import { onBeforeUnmount, onMounted, ref, useTemplateRef } from 'vue'
import { useRouter } from 'vue-router'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useGuestStore } from '@/features/guest/guestStore'
import { useAccessStore } from '@/stores/access'
import { useSessionStore } from '@/stores/session'
import UiChevron from '@/ui/UiChevron.vue'

const session = useSessionStore()
const access = useAccessStore()
const guest = useGuestStore()
const router = useRouter()
const open = ref(false)
const root = useTemplateRef<HTMLElement>('root')

const { run: signOut, pending } = useAsyncAction(async () => {
  await session.signOut()
  open.value = false
  await router.push('/')
})

function closeOutside(event: Event) {
  if (!root.value?.contains(event.target as Node)) open.value = false
}

onMounted(() => document.addEventListener('click', closeOutside))
onBeforeUnmount(() => document.removeEventListener('click', closeOutside))
</script>

<template>
  <RouterLink
    v-if="!session.signedIn"
    :to="{ name: 'sign-in' }"
    class="on-rail flex min-h-11 items-center rounded px-2 hover:bg-rail sm:px-3"
  >
    {{ $t('account.signIn') }}
  </RouterLink>
  <div v-else ref="root" class="relative" @keydown.esc="open = false">
    <button
      type="button"
      :aria-expanded="open"
      :aria-label="$t('account.signedInAs', { name: session.username })"
      class="on-rail flex min-h-11 max-w-36 items-center gap-1 rounded px-2 hover:bg-rail sm:px-3"
      @click="open = !open"
    >
      <svg viewBox="0 0 24 24" class="size-6 shrink-0 sm:hidden" fill="none" stroke="currentColor" stroke-width="2" aria-hidden="true">
        <circle cx="12" cy="8" r="4" />
        <path d="M4 21c1-5 4-7 8-7s7 2 8 7" stroke-linecap="round" />
      </svg>
      <span class="truncate max-sm:hidden">{{ session.username }}</span>
      <UiChevron :up="open" />
    </button>
    <div v-if="open" class="absolute end-0 top-full z-20 mt-2 w-max max-w-[calc(100vw-5rem)] min-w-40 rounded-xl border border-line bg-card p-1 text-ink shadow-lg">
      <p class="px-4 py-2 text-sm text-muted">{{ session.username }}</p>
      <RouterLink v-if="guest.orderIds.length" :to="{ name: 'find-booking' }" class="flex min-h-11 items-center rounded-lg px-4 hover:bg-paper" @click="open = false">
        {{ $t('guest.onDevice') }}
      </RouterLink>
      <RouterLink to="/watch" class="flex min-h-11 items-center rounded-lg px-4 hover:bg-paper" @click="open = false">
        {{ $t('watch.heading') }}
      </RouterLink>
      <RouterLink to="/statement" class="flex min-h-11 items-center rounded-lg px-4 hover:bg-paper" @click="open = false">
        {{ $t('statement.heading') }}
      </RouterLink>
      <RouterLink to="/account" class="flex min-h-11 items-center rounded-lg px-4 hover:bg-paper" @click="open = false">
        {{ $t('profile.heading') }}
      </RouterLink>
      <a v-if="access.worksHere" href="/console/" class="flex min-h-11 items-center rounded-lg px-4 hover:bg-paper">{{ $t('account.console') }}</a>
      <RouterLink :to="{ name: 'privacy' }" class="flex min-h-11 items-center rounded-lg px-4 hover:bg-paper" @click="open = false">
        {{ $t('privacy.heading') }}
      </RouterLink>
      <button
        type="button"
        :disabled="pending"
        class="block min-h-11 w-full rounded-lg px-4 text-start hover:bg-paper"
        @click="signOut()"
      >
        {{ $t('account.signOut') }}
      </button>
    </div>
  </div>
</template>
