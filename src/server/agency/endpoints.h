#pragma once

#include "server/agency/native.h"

// One function for each operation, in the file that is named above it.

namespace chepiao::api::cloud {

// task_desk.cc
result<told> publish_task(asking const&);
result<told> quote_task(asking const&);
result<told> list_tasks(asking const&);
result<told> get_task(asking const&);
result<told> cancel_task(asking const&);

// decision_desk.cc
result<told> settle_task(asking const&);
result<told> move_task(asking const&);
result<told> rank_task(asking const&);
result<told> retry_task(asking const&);

// proposal_desk.cc
result<told> propose_tasks(asking const&);

// result_desk.cc
result<told> get_task_result(asking const&);

// export_desk.cc
result<told> export_table(asking const&);

// workplace_desk.cc
result<told> list_own_terminals(asking const&);
result<told> list_own_offices(asking const&);

// terminal_desk.cc
result<told> list_terminals(asking const&);
result<told> get_terminal(asking const&);
result<told> add_terminal(asking const&);
result<told> change_terminal(asking const&);
result<told> invite_terminal(asking const&);
result<told> watch_terminal(asking const&);
result<told> unwatch_terminal(asking const&);
result<told> get_screens(asking const&);
result<told> ask_for_screen(asking const&);

// office_desk.cc
result<told> list_offices(asking const&);
result<told> put_office(asking const&);
result<told> list_office_grants(asking const&);
result<told> grant_office(asking const&);
result<told> take_office(asking const&);

// member_desk.cc
result<told> get_membership(asking const&);
result<told> join(asking const&);
result<told> list_members(asking const&);
result<told> put_member(asking const&);

// key_desk.cc
result<told> list_keys(asking const&);
result<told> add_key(asking const&);
result<told> change_key(asking const&);
result<told> drop_key(asking const&);
result<told> renew_secret(asking const&);
result<told> check_signature(asking const&);

// price_desk.cc
result<told> list_prices(asking const&);
result<told> add_price(asking const&);
result<told> change_price(asking const&);
result<told> drop_price(asking const&);
result<told> list_settings(asking const&);
result<told> set_setting(asking const&);
result<told> clear_setting(asking const&);

// money_desk.cc
result<told> change_funds(asking const&);
result<told> list_funds(asking const&);
result<told> list_entries(asking const&);
result<told> list_days(asking const&);

// callback_desk.cc
result<told> list_callbacks(asking const&);
result<told> get_callback(asking const&);
result<told> replay_callback(asking const&);
result<told> replay_callbacks(asking const&);
result<told> list_endpoints(asking const&);
result<told> enable_endpoint(asking const&);

// schedule_desk.cc
result<told> list_schedules(asking const&);
result<told> add_schedule(asking const&);
result<told> change_schedule(asking const&);
result<told> drop_schedule(asking const&);

// figures_desk.cc
result<told> get_statistics(asking const&);

}  // namespace chepiao::api::cloud
