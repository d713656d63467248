#include "agency/reports/words.h"

#include <utility>

namespace chepiao::reports {

std::string name_of(agency::task_type type, wording const& w) {
  using enum agency::task_type;
  switch (type) {
    case query_av:
      return w.in("查询余位", "Availability");
    case book_pnr:
      return w.in("预订 PNR", "Booking");
    case extract_pnr:
      return w.in("提取 PNR", "Look up booking");
    case cancel_passenger:
      return w.in("取消旅客", "Cancel passenger");
    case cancel_pnr:
      return w.in("取消 PNR", "Cancel booking");
    case issue_ticket:
      return w.in("出票", "Ticketing");
    case extract_ticket_no:
      return w.in("提取票号", "Look up tickets");
    case authorize_pnr:
      return w.in("授权 PNR", "Authorisation");
    case change_ticket:
      return w.in("改签", "Ticket change");
  }
  return {};
}

std::string name_of(bureau::task_source source, wording const& w) {
  using enum bureau::task_source;
  switch (source) {
    case page:
      return w.in("页面", "Page");
    case api:
      return w.in("接口", "API");
    case schedule:
      return w.in("定时", "Schedule");
    case host:
      return w.in("主机终端", "Host session");
  }
  return {};
}

std::string name_of(agency::task_state state, wording const& w) {
  using enum agency::task_state;
  switch (state) {
    case pending:
      return w.in("待分配", "Pending");
    case assigned:
      return w.in("已分配", "Assigned");
    case running:
      return w.in("执行中", "Running");
    case retry_wait:
      return w.in("待重试", "Waiting to retry");
    case uncertain:
      return w.in("待核实", "Being verified");
    case manual:
      return w.in("待人工处理", "Needs review");
    case done:
      return w.in("已完成", "Done");
    case failed:
      return w.in("失败", "Failed");
    case cancelled:
      return w.in("已取消", "Cancelled");
    case expired:
      return w.in("已超时", "Expired");
  }
  return {};
}

std::string state_text(agency::task_state state, wording const& w) {
  return w.has_codes ? w.state(state) : name_of(state, w);
}

std::string terminal_text(agency::terminal_id id, wording const& w) {
  if (id == agency::terminal_id{}) {
    return {};
  }
  return w.has_codes ? std::to_string(std::to_underlying(id)) : w.terminal(id);
}

std::string text_of(agency::task_id task) {
  return "T" + std::to_string(std::to_underlying(task));
}

}  // namespace chepiao::reports
