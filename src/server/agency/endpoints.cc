#include "server/agency/endpoints.h"

namespace chepiao::api::agencies {

void add_endpoints(endpoint_table& table) {
  add_activity_log_endpoints(table);
  add_announcement_endpoints(table);
  add_api_key_endpoints(table);
  add_branch_endpoints(table);
  add_callback_endpoints(table);
  add_callback_trial_endpoints(table);
  add_change_stream_endpoints(table);
  add_dashboard_endpoints(table);
  add_disruption_endpoints(table);
  add_funds_endpoints(table);
  add_host_command_endpoints(table);
  add_member_endpoints(table);
  add_member_account_endpoints(table);
  add_member_contact_endpoints(table);
  add_notice_endpoints(table);
  add_office_endpoints(table);
  add_price_endpoints(table);
  add_report_endpoints(table);
  add_schedule_endpoints(table);
  add_setting_endpoints(table);
  add_signed_task_endpoints(table);
  add_task_endpoints(table);
  add_task_action_endpoints(table);
  add_terminal_activity_endpoints(table);
  add_terminal_admin_endpoints(table);
  add_terminal_list_endpoints(table);
  add_terminal_protocol_endpoints(table);
  add_top_up_endpoints(table);
}

}  // namespace chepiao::api::agencies
