#pragma once

#include <array>

#include "platform/base/refusal.h"

// The error codes of reports and their schedules.

namespace chepiao::refusal_code {

inline constexpr auto kReports = std::to_array<refusal_row>({
    {"report_range_invalid", 422, "结束日期不能早于开始日期，且时间范围不能超过 732 天",
     "The end date must not be before the start date, and the range must be at most 732 days"},
    {"report_not_ready", 503, "报表数据正在更新，请稍后重试",
     "Reports are being updated. Please try again in a moment"},
    {"unknown_report_schedule", 404, "定时发送任务不存在", "Report schedule not found"},
    {"too_many_report_schedules", 409, "定时发送任务最多 100 个，请先删除不用的任务",
     "There can be at most 100 report schedules. Delete one first"},
    {"report_schedule_stopped", 409, "该任务的负责人已没有所需权限，请重新保存以接管任务",
     "The schedule's owner no longer has the required permission. Save it again to take it over"},
    {"report_mail_unavailable", 409, "尚未配置邮件服务器，无法发送报表",
     "Reports cannot be sent because no mail server is configured"},
});

inline constexpr auto report_range_invalid = refusal_id{kReports, "report_range_invalid"};
inline constexpr auto report_not_ready = refusal_id{kReports, "report_not_ready"};
inline constexpr auto unknown_report_schedule = refusal_id{kReports, "unknown_report_schedule"};
inline constexpr auto too_many_report_schedules = refusal_id{kReports, "too_many_report_schedules"};
inline constexpr auto report_schedule_stopped = refusal_id{kReports, "report_schedule_stopped"};
inline constexpr auto report_mail_unavailable = refusal_id{kReports, "report_mail_unavailable"};

}  // namespace chepiao::refusal_code
