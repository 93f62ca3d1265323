# A standalone voter, which runs no application and never leads.
# From the repository root: docker build -f deploy/docker/failover.Dockerfile -t failover:v1 .
# Add "--target native" for a smaller image with the Native AOT executable and no .NET runtime.
FROM mcr.microsoft.com/dotnet/sdk:11.0 AS build
WORKDIR /source
COPY . .
RUN dotnet publish src/Failover.Cli -c Release -o /app

FROM mcr.microsoft.com/dotnet/sdk:11.0-aot AS build-native
WORKDIR /source
COPY . .
RUN dotnet publish src/Failover.Cli -c Release --use-current-runtime -p:NativeTool=true -o /app

FROM mcr.microsoft.com/dotnet/runtime-deps:11.0 AS native
WORKDIR /app
COPY --from=build-native /app/failover /app/THIRD-PARTY-NOTICES.txt ./
ENV PATH=/app:$PATH
RUN mkdir /data && chown $APP_UID /data
# Change this before the first start: data directories and certificates are bound to it.
ENV Failover__ClusterId=failover
ENV Failover__DataDirectory=/data \
    Failover__ListenAddress=*:7101
USER $APP_UID
VOLUME /data
EXPOSE 8080 7101
ENTRYPOINT ["failover", "serve"]

# The last stage is the default target.
FROM mcr.microsoft.com/dotnet/aspnet:11.0
WORKDIR /app
COPY --from=build /app .
ENV PATH=/app:$PATH
RUN mkdir /data && chown $APP_UID /data
# Change this before the first start: data directories and certificates are bound to it.
ENV Failover__ClusterId=failover
ENV Failover__DataDirectory=/data \
    Failover__ListenAddress=*:7101
USER $APP_UID
VOLUME /data
EXPOSE 8080 7101
ENTRYPOINT ["dotnet", "Failover.Cli.dll", "serve"]
