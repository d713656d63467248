# How the console groups permissions, in this order. A permission is in the group that lists its operation, else in `own` if
# every user has it, else in the group that lists its area. A test fails for one that is in none.
counter: {zh: 窗口售票和当班, en: Counter and shifts, areas: [counter, resellers], operations: [takeCash, listChargeableAccounts, chargeBillingAccount]}
orders: {zh: 订单和退改, en: "Orders, refunds and changes", areas: [staff_orders, bookings, compensation]}
customers: {zh: 客户, en: Customers, areas: [customers], operations: [listWatched, excuseAccount]}
boarding: {zh: 检票和司机, en: Boarding and drivers, areas: [boarding, driver]}
departures: {zh: 班次运行, en: Departures, areas: [departures, departure_board], operations: [getDepartureCause, setDepartureCause]}
catalog: {zh: 时刻表和票价, en: Timetable and fares, areas: [catalog_versions, drafts, draft_editors]}
promotions: {zh: 优惠码、代金券和开售排队, en: "Promo codes, vouchers and waiting rooms", areas: [promo_codes, products, voucher_register, sales]}
reports: {zh: 仪表盘和报表, en: Dashboard and reports, areas: [reports, dashboard]}
finance: {zh: 支付和账务, en: Payments and accounting, areas: [finance, accounting, approvals, billing_accounts, staff_invoices], operations: [listFailedPayments]}
settings: {zh: 设置和网站, en: Settings and shop, areas: [settings, shop, wording, imports]}
staff: {zh: 员工和操作日志, en: Staff and audit log, areas: [access, invitations], operations: [getLogbook, getLogbookCheckpoint]}
system: {zh: 系统维护, en: System maintenance, areas: [maintenance, connections]}
agency_users: {zh: 代理用户和设置, en: Agency users and settings, areas: [agency_admin_offices, agency_admin_members, agency_admin_settings]}
agency_tasks: {zh: 代理任务和终端, en: Agency tasks and terminals, areas: [agency_signed, agency_admin_tasks, agency_admin_terminals, agency_admin_activity]}
own: {zh: 自行购票（仅接口应用需要）, en: Buying for oneself (only API clients need these)}
