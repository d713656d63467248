#include "agency/host/verbs.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include "agency/host/words.h"
#include "platform/text/ascii.h"
#include "platform/text/text.h"

namespace chepiao::host {
namespace {

// Turning pages is done by the session itself: pages.cc.
answer turn_page(turn const&, std::string_view) {
  return no(why_not::no_display);
}

answer not_done_here(turn const&, std::string_view) {
  return no(why_not::not_offered);
}

constexpr auto kVerbs = std::to_array<verb>({
    {"SI", follows::separator, wants::nobody, sign_in, "SI  SI:BJP001", "Sign in, for an office",
     "签到"},
    {"SO", follows::separator, wants::nobody, sign_out, "SO", "Sign out", "签退"},
    {"UC", follows::separator, wants::office, change_office, "UC:SHH002", "Work for another office",
     "换 Office"},
    {"DA", follows::separator, wants::nobody, show_areas, "DA  DA:B",
     "The work areas A to E; go to one", "工作区"},
    {"AV", follows::anything, wants::office, show_availability,
     "AV:BJPSHH/25NOV/0700/G  AV:G1/25NOV  AV:+  AV:RA/27NOV",
     "What is free; P, A or E/ before it sorts", "查询余位"},
    {"AVH", follows::anything, wants::office, show_availability, "AVH/BJPSHH/25NOV", "The same",
     "查询余位"},
    {"FV", follows::separator, wants::office, show_first_free, "FV:BJPSHH/25NOV",
     "Only trains with seats", "有座车次"},
    {"SK", follows::separator, wants::office, show_timetable, "SK:BJPSHH/25NOV", "The timetable",
     "时刻表"},
    {"FF", follows::separator, wants::office, show_stops, "FF:1  FF:G1/25NOV",
     "Where a train stops", "经停站"},
    {"DSG", follows::separator, wants::office, show_segment, "DSG:1  DSG:G1/25NOV",
     "One train in detail", "车次详情"},
    {"FD", follows::separator, wants::office, show_fares, "FD:BJPSHH/25NOV  FD:1", "Fares", "票价"},
    {"NFD", follows::separator, wants::office, show_fares, "NFD:BJPSHH/25NOV", "Fares", "票价"},
    {"CD", follows::separator, wants::nobody, show_stations, "CD:BEIJING", "Codes of stations",
     "车站代码"},
    {"CNTD", follows::separator, wants::nobody, show_stations, "CNTD:BEIJING", "Codes of stations",
     "车站代码"},
    {"SD", follows::number, wants::office, sell_line, "SD1O2  SD1O/LL1",
     "Sell two of class O from line 1; LL waits for seats", "按行订座；LL 候补"},
    {"SS", follows::separator, wants::office, sell_train, "SS:G1/O/25NOV/BJPSHH/1",
     "Sell a train by its number", "直接订座"},
    {"SN", follows::anything, wants::office, not_done_here, "", "There are no open tickets",
     "没有不定期票"},
    {"SA", follows::anything, wants::office, not_done_here, "",
     "Journeys need no link between them", "行程之间无需衔接项"},
    {"NM", follows::number, wants::office, add_names, "NM1张三1李四CHD  NM2ZHANG/SAN/SI", "Names",
     "姓名"},
    {"XN", follows::separator, wants::office, add_infant, "XN:IN/张小宝INF(MAY24)/P1",
     "A small child without a seat", "婴儿"},
    {"CT", follows::anything, wants::office, add_contact, "CT:13800000000", "How to reach them",
     "联系方式"},
    {"SSR", follows::separator, wants::office, add_service,
     "SSR FOID CR HK/NI110101199001011237/P1",
     "FOID documents (NI card, PP passport, ID others); CHLD; PTC CR HK/SENIOR/P1 type; "
     "XTRA CR HK/BIKE/P1 extra",
     "FOID 证件（NI 身份证，PP 护照，ID 其他）；PTC 旅客类型；XTRA 附加服务"},
    {"FB", follows::separator, wants::office, choose_product, "FB:SAVER  FB:SAVER/S2",
     "Choose a fare that FD lists, for all segments or one", "选择票种"},
    {"PROMO", follows::separator, wants::office, set_promo_code, "PROMO:SPRING", "A promo code",
     "优惠码"},
    {"OSI", follows::separator, wants::office, add_note, "OSI CR CTCM13800000000/P1",
     "Telephone numbers", "电话"},
    {"TKTL", follows::anything, wants::office, set_time_limit, "TKTL/1200/25NOV/BJP001",
     "Time limit; the core's holds", "出票时限"},
    {"TK:TL", follows::anything, wants::office, set_time_limit, "TK:TL/1200/25NOV/BJP001",
     "The same", "出票时限"},
    {"RMK", follows::separator, wants::office, add_remark, "RMK ...  RMK TJ AUTH SHH002",
     "A remark; let another office read it", "备注；授权"},
    {"XE", follows::number, wants::office, remove_elements, "XE5  XE5/7", "Take elements out",
     "删除项"},
    {"XEP", follows::number, wants::office, remove_people, "XEP1",
     "Cancel passengers; ticketed ones are refunded at @", "取消旅客"},
    {"XEPNR", follows::anything, wants::office, cancel_booking, "XEPNR@KQ7F3M",
     "Cancel the whole PNR", "取消 PNR"},
    {"SP", follows::number, wants::office, split_people, "SP1/2",
     "Give passengers a PNR of their own, at @", "分离旅客"},
    {"RR", follows::separator, wants::office, reconfirm, "2RR", "Confirmed already: shows the PNR",
     "确认"},
    {"@", follows::anything, wants::office, end_transaction, "@  @K",
     "End: book, or write what was changed", "封口"},
    {"\\", follows::anything, wants::office, end_transaction, "\\  \\KI", "The same", "封口"},
    {"IG", follows::separator, wants::nobody, ignore, "IG", "Forget what was not ended", "还原"},
    {"I", follows::separator, wants::nobody, ignore, "I", "The same", "还原"},
    {"RT", follows::anything, wants::office, retrieve, "RTKQ7F3M  RT:张三/G1/25NOV",
     "Retrieve a PNR", "提取 PNR"},
    {"RTN", follows::separator, wants::office, retrieve, "RTN:KQ7F3M", "The same", "提取 PNR"},
    {"RTR", follows::separator, wants::office, find_by_remark, "RTR:...",
     "Your PNRs with this remark", "按备注查找"},
    {"PAT", follows::separator, wants::office, price, "PAT:A", "What it costs", "计价"},
    {"SFC", follows::separator, wants::office, choose_fare, "SFC:01", "Book at this fare only",
     "选择运价"},
    {"ETDZ", follows::separator, wants::office, issue_tickets, "ETDZ:1",
     "Pay from the office's balance, and ticket", "出票"},
    {"ETRY", follows::separator, wants::office, issue_tickets, "ETRY:1",
     "The same once more: never pays twice", "重试出票"},
    {"DETR", follows::separator, wants::office, show_ticket,
     "DETR:TN/861-...  DETR:CN/KQ7F3M,F  NI/  NM/", "Tickets", "提取客票"},
    {"TRFD", follows::separator, wants::office, refund, "TRFD:TN/861-.../D  TRFD:CN/KQ7F3M/D",
     "Refund; without /D only what it brings", "退票；不带 /D 只计算"},
    {"OI", follows::separator, wants::office, choose_tickets, "OI:P1/P2  OI:S2/P1",
     "Change only these passengers, or these segments", "指定改签的旅客或行程"},
    {"TRI", follows::separator, wants::office, reissue, "TRI  TRI:D",
     "Change: RT, then SD or SS for the new train, OI if needed; without D only what it costs",
     "改签：先 RT，再用 SD 或 SS 订新车次，必要时用 OI；不带 D 只计算"},
    {"VT", follows::separator, wants::office, void_tickets, "VT:1/861-.../KQ7F3M", "Refund at once",
     "废票"},
    {"TSS", follows::separator, wants::office, not_done_here, "", "Tickets are not suspended",
     "不提供挂起"},
    {"TOL", follows::separator, wants::office, show_balance, "TOL", "The office's balance", "余额"},
    {"TSL", follows::separator, wants::office, show_sales, "TSL  TSL:25NOV", "Sales of a day",
     "销售日报"},
    {"QT", follows::separator, wants::office, count_queues, "QT",
     "What waits in the office's queues", "信箱"},
    {"QS", follows::separator, wants::office, begin_queue, "QS:SC", "Begin with one", "处理信箱"},
    {"QR", follows::separator, wants::office, show_queued, "QR", "Show it again", "重新显示"},
    {"QD", follows::separator, wants::office, put_back, "QD", "Leave it there, show the next",
     "延后"},
    {"QN", follows::separator, wants::office, take_next, "QN", "It is done, show the next",
     "下一条"},
    {"QE", follows::separator, wants::office, send_to_queue, "QE:GQ/SHH002",
     "Send this PNR to an office", "转发"},
    {"PN", follows::number, wants::nobody, turn_page, "PN  PN1", "Next page; all on one", "下页"},
    {"PB", follows::separator, wants::nobody, turn_page, "PB", "Page before", "上页"},
    {"PF", follows::separator, wants::nobody, turn_page, "PF", "First page", "首页"},
    {"PL", follows::separator, wants::nobody, turn_page, "PL", "Last page", "末页"},
    {"PG", follows::separator, wants::nobody, turn_page, "PG", "This page again", "重新显示"},
    {"DATE", follows::separator, wants::nobody, show_date, "DATE:25NOV/7", "Days later", "日期"},
    {"TIME", follows::separator, wants::nobody, show_time, "TIME", "What time it is", "时间"},
    {"CO", follows::separator, wants::nobody, calculate, "CO:553*2", "Calculate", "计算"},
    {"HELP", follows::separator, wants::nobody, help, "HELP:SD", "What a command does", "帮助"},
    {"#KEY", follows::separator, wants::nobody, set_key, "#KEY:...",
     "From here on what is asked for twice is done once", "此后重复的请求只执行一次", true},
});

struct mapped_sign {
  std::string_view from;
  std::string_view to;
};
// Besides the full-width forms of ASCII: blanks, and the marks that terminals put before a command.
constexpr auto kReplaced = std::to_array<mapped_sign>(
    {{"\u3000", " "}, {"\u3002", "."}, {"\u25B6", ""}, {"\u25BA", ""}, {"\t", " "}, {"\r", ""}});

// U+FF01 to U+FF5E are ! to ~.
char half_width(std::string_view text) {
  if (text.size() < 3 || text[0] != '\xEF') {
    return 0;
  }
  auto const second = static_cast<unsigned char>(text[1]);
  auto const third = static_cast<unsigned char>(text[2]);
  if (second == 0xBC && third >= 0x81 && third <= 0xBF)
    return static_cast<char>(third - 0x81 + '!');
  if (second == 0xBD && third >= 0x80 && third <= 0x9E)
    return static_cast<char>(third - 0x80 + '`');
  return 0;
}

std::string ordinary(std::string_view text) {
  auto out = std::string{};
  while (!text.empty()) {
    auto const* const known = std::ranges::find_if(
        kReplaced, [&](mapped_sign const& each) { return text.starts_with(each.from); });
    if (known != kReplaced.end()) {
      out += known->to;
      text.remove_prefix(known->from.size());
    } else if (auto const plain = half_width(text); plain != 0) {
      out += plain;
      text.remove_prefix(3);
    } else {
      out += text.front();
      text.remove_prefix(1);
    }
  }
  return out;
}

bool may_follow(verb const& what, std::string_view rest) {
  if (rest.empty() || what.next == follows::anything ||
      std::string_view{" :/"}.contains(rest.front())) {
    return true;
  }
  return what.next == follows::number && is_digit(rest.front());
}

// "2RR": the number stands first.
std::string_view without_number(std::string_view command) {
  auto const rest =
      command.substr(std::min(command.find_first_not_of("0123456789"), command.size()));
  return upper_case(rest) == "RR" ? rest : command;
}

}  // namespace

std::span<verb const> verbs() {
  return kVerbs;
}

verb const* verb_called(std::string_view word) {
  auto const* const found = std::ranges::find(kVerbs, word, &verb::word);
  return found == kVerbs.end() ? nullptr : found;
}

std::vector<std::string> commands_in(std::string_view text) {
  auto all = ordinary(text);
  std::ranges::replace_if(all, [](char c) { return c == '^' || c == '|'; }, '\n');
  auto out = std::vector<std::string>{};
  for (auto command : pieces(all, '\n')) {
    command.remove_prefix(std::min(command.find_first_not_of("> "), command.size()));
    if (!command.empty()) {
      out.emplace_back(command);
    }
  }
  return out;
}

asked<recognised> recognise(std::string_view command) {
  if (!printable_length(command)) return no(why_not::format);
  command = without_number(command);
  auto const typed = upper_case(command);
  auto const* best = static_cast<verb const*>(nullptr);
  for (auto const& each : kVerbs) {
    if (typed.starts_with(each.word) &&
        may_follow(each, std::string_view{typed}.substr(each.word.size())) &&
        (best == nullptr || each.word.size() > best->word.size())) {
      best = &each;
    }
  }
  if (best == nullptr) return no(why_not::format);
  auto argument = (best->as_typed ? command : std::string_view{typed}).substr(best->word.size());
  argument.remove_prefix(std::min(argument.find_first_not_of(" :/"), argument.size()));
  return recognised{.what = best, .argument = std::string{trimmed(argument)}};
}

}  // namespace chepiao::host
