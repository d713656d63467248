#pragma once

#include "platform/base/refusal.h"

// The error codes of the connections that are set in the console.

namespace chepiao::refusal_code {

inline constexpr auto kConnections = std::to_array<refusal_row>({
    {"connection_overridden", 409, "此项由启动参数或配置文件设定，请在那里修改",
     "A flag or the settings file sets this. Change it there"},
    {"connection_invalid", 422, "设置有误，未保存",
     "These settings are invalid, and were not saved"},
    {"connection_test_failed", 422, "测试未通过，原有设置保持不变",
     "The test failed. The previous settings stay in force"},
    {"secret_required", 422, "连接目标已更改，请重新输入密钥或密码",
     "The destination has changed. Enter the key or password again"},
    {"site_required", 409, "支付和单点登录需要网站地址",
     "Payments and single sign-on need the site's address"},
    {"provider_in_use", 409, "该商户账户还有未完成的付款或退款，请先停止收款，待其完成后再试",
     "This provider account has open payments or refunds. Stop new payments, and try again once "
     "they have ended"},
    {"public_demo", 409, "公开演示站不提供此功能", "This is not available in a public demo"},
    {"backup_folder_unwritable", 409, "服务器无法写入备份文件夹，请检查磁盘和文件夹的权限",
     "The server cannot write to the backup folder. Check the disk and the folder's permissions"},
    {"server_replaced", 503, "本服务器的数据可能已过时，已停止售票和办理业务，请联系运营方",
     "This server's data may be out of date, so it has stopped selling. Contact the operator"},
    {"data_files_lost", 503, "本服务器的数据文件已丢失，已停止售票和办理业务，请联系运营方",
     "This server has lost its data files, so it has stopped selling. Contact the operator"},
});

inline constexpr auto connection_overridden = refusal_id{kConnections, "connection_overridden"};
inline constexpr auto connection_invalid = refusal_id{kConnections, "connection_invalid"};
inline constexpr auto connection_test_failed = refusal_id{kConnections, "connection_test_failed"};
inline constexpr auto secret_required = refusal_id{kConnections, "secret_required"};
inline constexpr auto site_required = refusal_id{kConnections, "site_required"};
inline constexpr auto provider_in_use = refusal_id{kConnections, "provider_in_use"};
inline constexpr auto public_demo = refusal_id{kConnections, "public_demo"};
inline constexpr auto backup_folder_unwritable =
    refusal_id{kConnections, "backup_folder_unwritable"};
inline constexpr auto server_replaced = refusal_id{kConnections, "server_replaced"};
inline constexpr auto data_files_lost = refusal_id{kConnections, "data_files_lost"};

}  // namespace chepiao::refusal_code
