import { CalendarDays, ChartNoAxesGantt, FilePen, GitMerge, History, MapPin, Route, Waypoints } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

const servicePage = () => import('./services/ServicePage.vue')

export default {
  routes: [
    { path: '/catalog', component: () => import('./drafts/DraftList.vue'), meta: { title: 'c.catalog.draft.title', needs: 'listDrafts' } },
    { path: '/catalog/drafts/:id', component: () => import('./drafts/DraftPage.vue'), props: true, meta: { title: 'c.catalog.draft.review', needs: 'getDraft' } },
    { path: '/catalog/upload', component: () => import('./feed/UploadPage.vue'), meta: { title: 'c.catalog.feed.title', needs: 'uploadDraftFeed' } },
    { path: '/catalog/stations', component: () => import('./stations/StationList.vue'), meta: { title: 'c.catalog.collections.stations', needs: 'getDraftCollection' } },
    { path: '/catalog/services', component: () => import('./services/ServiceList.vue'), meta: { title: 'c.catalog.collections.services', needs: 'getDraftCollection' } },
    { path: '/catalog/services/new', component: servicePage, meta: { title: 'c.catalog.service.add', needs: 'putDraftEntity' } },
    { path: '/catalog/services/:serviceKey/edit', component: servicePage, props: true, meta: { title: 'c.catalog.service.one', needs: 'getDraftEntity' } },
    { path: '/catalog/calendars', component: () => import('./days/CalendarList.vue'), meta: { title: 'c.catalog.collections.calendars', needs: 'getDraftCollection' } },
    { path: '/catalog/lines', component: () => import('./lines/LineList.vue'), meta: { title: 'c.catalog.line.title', needs: 'getDraftCollection' } },
    { path: '/catalog/own-changes', component: () => import('./feed/OwnChanges.vue'), meta: { title: 'c.catalog.collections.own-changes', needs: 'getDraftCollection' } },
    { path: '/catalog/diagram', component: () => import('./diagram/DiagramPage.vue'), meta: { title: 'c.catalog.diagram.title', needs: 'getDraftDiagram' } },
    { path: '/catalog/history', component: () => import('./history/VersionList.vue'), meta: { title: 'c.catalog.history.title', needs: 'listCatalogVersions' } },
    { path: '/catalog/history/:number(\\d+)', component: () => import('./history/VersionPage.vue'), props: true, meta: { title: 'c.catalog.history.title', needs: 'compareCatalogVersions' } },
  ],
  nav: [
    { group: 'timetable', path: '/catalog/stations', icon: MapPin, order: 10, more: true },
    { group: 'timetable', path: '/catalog/services', icon: Route, order: 20 },
    { group: 'timetable', path: '/catalog/lines', icon: Waypoints, order: 25, more: true },
    { group: 'timetable', path: '/catalog/calendars', icon: CalendarDays, order: 30, more: 'calendars' },
    { group: 'timetable', path: '/catalog/diagram', icon: ChartNoAxesGantt, order: 40, more: 'diagram' },
    { group: 'timetable', path: '/catalog', icon: FilePen, order: 50 },
    { group: 'timetable', path: '/catalog/own-changes', icon: GitMerge, order: 55, more: true },
    { group: 'timetable', path: '/catalog/history', icon: History, order: 60, more: true },
  ],
} satisfies ConsoleModule
