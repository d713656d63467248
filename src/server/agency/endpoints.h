#pragma once

namespace chepiao::api {
class endpoint_table;
}

// The agencies' endpoints. None has a priority: they neither sell seats nor wait for the command
// queue.

namespace chepiao::api::agencies {

// All of the following. Only while agencies are on.
void add_endpoints(endpoint_table&);

void add_activity_log_endpoints(endpoint_table&);
void add_announcement_endpoints(endpoint_table&);
void add_api_key_endpoints(endpoint_table&);
void add_branch_endpoints(endpoint_table&);
void add_callback_endpoints(endpoint_table&);
void add_callback_trial_endpoints(endpoint_table&);
void add_change_stream_endpoints(endpoint_table&);
void add_dashboard_endpoints(endpoint_table&);
void add_disruption_endpoints(endpoint_table&);
void add_funds_endpoints(endpoint_table&);
void add_host_command_endpoints(endpoint_table&);
void add_member_endpoints(endpoint_table&);
void add_member_account_endpoints(endpoint_table&);
void add_member_contact_endpoints(endpoint_table&);
void add_notice_endpoints(endpoint_table&);
void add_office_endpoints(endpoint_table&);
void add_price_endpoints(endpoint_table&);
void add_report_endpoints(endpoint_table&);
void add_schedule_endpoints(endpoint_table&);
void add_setting_endpoints(endpoint_table&);
void add_signed_task_endpoints(endpoint_table&);
void add_task_endpoints(endpoint_table&);
void add_task_action_endpoints(endpoint_table&);
void add_terminal_activity_endpoints(endpoint_table&);
void add_terminal_admin_endpoints(endpoint_table&);
void add_terminal_list_endpoints(endpoint_table&);
void add_terminal_protocol_endpoints(endpoint_table&);
void add_top_up_endpoints(endpoint_table&);

}  // namespace chepiao::api::agencies
