// Precompiled header: what most libraries of the server and the command line include.
#pragma once

#include "back_office/reporting/reporting_store.h"
#include "catalog/timetable/search.h"
#include "identity/accounts/access_control.h"
#include "identity/accounts/customer_directory.h"
#include "identity/accounts/session_book.h"
#include "identity/audit_log/logbook.h"
#include "notify/outbox/outbox.h"
#include "platform/http_client/caller.h"
#include "platform/runtime/bell_thread.h"
#include "retail/payment/top_up_book.h"
#include "retail/waiting_room/waiting_hall.h"
#include "sales_headers.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/common/query.h"
#include "server/middleware/route.h"
